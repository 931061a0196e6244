import { expect, test } from 'vitest';
import { kindContainers } from './containers.ts';

const CONTAINER = { node: 'dev-worker', id: 'containerd://053e' };
const ANY = '0'.repeat(32);
const MANIFEST = 'application/vnd.oci.image.manifest.v1+json';
const metadata = { value: btoa(JSON.stringify({ Metadata: { ImageRef: 'sha256:ae46' } })) };

/** In a node's formats, with shorter ids and rows. */
const ANSWERS = {
  tasks: 'TASK    PID     STATUS\n053e    1120    RUNNING\n',
  '/proc/1120/net/tcp': `/proc/1120/net/tcp:  sl  local_address rem_address   st tx_queue
/proc/1120/net/tcp:   0: 0100007F:1F40 00000000:0000 0A 00000000:00000000
/proc/1120/net/tcp:   1: 0301F40A:9C40 0100600A:01BB 01 00000000:00000000
/proc/1120/net/tcp6:   0: 00000000000000000000000001000000:0BB8 ${ANY}:0000 0A 00000000:00000000
/proc/1120/net/tcp6:   1: 0000000000000000FFFF00000100007F:1F90 ${ANY}:0000 0A 00000000:00000000
/proc/1120/net/udp6:  812: ${ANY}:0035 ${ANY}:0000 07 00000000:00000000`,
  info: JSON.stringify({ Extensions: { 'io.cri-containerd.container.metadata': metadata } }),
  images: `docker.io/library/app:v1 ${MANIFEST} sha256:96ac 2.1 MiB
docker.io/library/app:first ${MANIFEST} sha256:593f 2.1 MiB
sha256:50a0 ${MANIFEST} sha256:96ac 2.1 MiB
sha256:ae46 ${MANIFEST} sha256:593f 2.1 MiB`,
};

function nodeWith(answers: Record<string, string>): ReturnType<typeof kindContainers> {
  return kindContainers((_, command) => {
    const output = command.map((word) => answers[word]).find(Boolean) ?? '';
    return Promise.resolve({ code: output ? 0 : 2, output });
  });
}

test('it lists open ports of both address families, and no connections', async () => {
  expect(await nodeWith(ANSWERS).sockets(CONTAINER)).toEqual([
    { address: '127.0.0.1', port: 8000, protocol: 'tcp' },
    { address: '::1', port: 3000, protocol: 'tcp' },
    { address: '127.0.0.1', port: 8080, protocol: 'tcp' },
    { address: '::', port: 53, protocol: 'udp' },
  ]);
});

test('a process that has just ended does not count as one without ports', async () => {
  await expect(nodeWith({ tasks: ANSWERS.tasks }).sockets(CONTAINER)).rejects.toThrow('cannot be read');
});

test('it compares the image of a container with the one that a tag names', async () => {
  const node = nodeWith(ANSWERS);
  expect(await node.hasTagMoved(CONTAINER, 'app:v1')).toBe(true);
  expect(await node.hasTagMoved(CONTAINER, 'app:first')).toBe(false);
  await expect(node.hasTagMoved(CONTAINER, 'app:gone')).rejects.toThrow('not known');
});
