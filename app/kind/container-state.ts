import type Docker from 'dockerode';
import { logDefect } from '../shared/defect.ts';

type State = Pick<Docker.ContainerInspectInfo['State'], 'Running' | 'Paused'>;

const IS_DONE = {
  start: ({ Running }: State) => Running,
  stop: ({ Running, Paused }: State) => !Running && !Paused,
  kill: ({ Running, Paused }: State) => !Running && !Paused,
  pause: ({ Paused }: State) => Paused,
  unpause: ({ Paused }: State) => !Paused,
};
const STOP_SECONDS = 5;

/** Engines answer 304, 409 or 500 if somebody else made the same change first. Only the resulting state counts. */
export async function changeState(container: Docker.Container, change: keyof typeof IS_DONE): Promise<void> {
  try {
    await (change === 'stop' ? container.stop({ t: STOP_SECONDS }) : container[change]());
  } catch (error) {
    const now = await container.inspect().catch(logDefect);
    if (!now || !IS_DONE[change](now.State)) throw error;
  }
}
