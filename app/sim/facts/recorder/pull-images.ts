// Scenarios and transcripts give a Pod only seconds to start, which is too little for a first pull.
import type { Json } from '../facts.ts';
import type { RecordingClient } from './recording-client.ts';

const IMAGES = ['busybox:1.36', 'nginx:1.26', 'nginx:1.27', 'nginx:1.28'];
const NAMESPACE = 'pull';
const PODS = `/api/v1/namespaces/${NAMESPACE}/pods`;
const LIMIT_MINUTES = 10;

type Client = Pick<RecordingClient, 'accepted' | 'createNamespace' | 'get' | 'pause'>;

/** Runs each image once on every node that takes ordinary Pods. */
export async function pullImages(client: Client): Promise<void> {
  const list = async (path: string): Promise<Json[]> => (await client.get(path))['items'] as Json[];
  const workers = (await list('/api/v1/nodes')).filter(({ spec }) => !spec.taints?.length);
  const containers = IMAGES.map((image, index) => ({ name: `image-${index}`, image, command: ['true'] }));
  await client.createNamespace(NAMESPACE);
  for (const { metadata } of workers) {
    const name = metadata.name as string;
    const body = { metadata: { name }, spec: { nodeName: name, restartPolicy: 'Never', containers } };
    await client.accepted({ method: 'POST', path: PODS, contentType: 'application/json', body });
  }
  for (let second = 0; second < LIMIT_MINUTES * 60; second++) {
    if ((await list(PODS)).every(({ status }) => ['Succeeded', 'Failed'].includes(status.phase as string))) return;
    await client.pause(1_000);
  }
  throw new Error(
    `The workers have not run ${IMAGES.join(', ')} after ${LIMIT_MINUTES} minutes. They must be able to pull these images, or have them.`,
  );
}
