import type { Duplex } from 'node:stream';

/** The private part of node-pty's terminal on Windows. The test names the version that has these fields. */
interface WindowsAgent {
  readonly inSocket: Duplex;
  readonly outSocket: Duplex;
  readonly exitCode: number | undefined;
  readonly _conoutSocketWorker: { dispose(): void };
}

/** On Windows, node-pty lets an error of either pipe end the whole process. With this, it ends only its own shell. */
export function guardPipes<T extends { kill(): void }>(pty: T): T {
  const agent = (pty as { _agent?: WindowsAgent })._agent;
  if (!agent) return pty;
  let isEnding = false;
  const endShell = (): void => {
    if (isEnding || agent.exitCode !== undefined) return;
    isEnding = true;
    pty.kill();
  };
  agent.inSocket.on('error', endShell);
  agent.outSocket.on('error', endShell);
  // node-pty frees these only for a shell that it kills, so each `exit` would leave a thread behind.
  agent.outSocket.once('close', () => {
    agent.inSocket.destroy();
    agent._conoutSocketWorker.dispose();
  });
  return pty;
}
