import { RETRANSMIT_TIMEOUT_MS, type Link } from '../../machinery/network/link.ts';
import { SendQueue } from '../../machinery/network/send-queue.ts';
import type { KubeletServer } from '../../machinery/nodes/kubelet-server.ts';
import {
  BytePipe,
  copyTo,
  type ByteSink,
  type ByteSource,
  type Connection,
  type ProcessSession,
} from '../../machinery/streams.ts';

/** A kubelet whose open logs, sessions and forwarded ports fall silent while the link is down. */
export function overLink(kubelet: KubeletServer, link: Link): KubeletServer {
  return {
    refusal: (...args) => kubelet.refusal?.(...args),
    http: (...args) => kubelet.http(...args),
    containerLogs: async (...args) => received(await kubelet.containerLogs(...args), link),
    exec: async (...args) => sessionOver(await kubelet.exec(...args), link),
    attach: async (...args) => sessionOver(await kubelet.attach(...args), link),
    async portForward(...args) {
      if (!(await arrives(link))) throw new Error('error dialing backend: i/o timeout');
      return connectionOver(await kubelet.portForward(...args), link);
    },
  };
}

function arrives(link: Link): Promise<boolean> {
  return link.whenUp(RETRANSMIT_TIMEOUT_MS);
}

async function* received(source: ByteSource, link: Link): AsyncGenerator<Uint8Array> {
  for await (const chunk of source) {
    if (!link.isUp && !(await arrives(link))) return;
    yield chunk;
  }
  if (!link.isUp) await arrives(link);
}

function sent(sink: ByteSink, link: Link): ByteSink {
  const queue = new SendQueue(link, () => sink.end());
  return {
    write(chunk) {
      if (!queue.isBlocked) return sink.write(chunk);
      queue.send(() => sink.write(chunk));
      return true;
    },
    end: () => queue.send(() => sink.end()),
    drained: () => queue.emptied ?? sink.drained?.(),
  };
}

function sessionOver(session: ProcessSession, link: Link): ProcessSession {
  const { stdin, stdout, stderr, exit } = session;
  return {
    ...(stdin && { stdin: sent(stdin, link) }),
    stdout: received(stdout, link),
    ...(stderr && { stderr: received(stderr, link) }),
    exit,
    resize: (size) => session.resize(size),
    detach: () => session.detach(),
  };
}

function connectionOver(connection: Connection, link: Link): Connection {
  const [input, output] = [new BytePipe(), new BytePipe()];
  void copyTo(input, received(connection.input, link));
  void copyTo(connection.output, received(output, link));
  const close = (): void => {
    input.end();
    output.end();
    connection.close();
  };
  return { ...connection, input, output, close };
}
