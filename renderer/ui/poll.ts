import { reasonOf } from '../../app/shared/defect.ts';

/**
 * Runs `action` now, and again `pauseMs` after each run, until the returned function is called.
 * @param report gets the message of a failed run, and undefined after a good one
 */
export function poll(pauseMs: number, action: () => Promise<unknown>, report: (problem?: string) => void): () => void {
  let timer: ReturnType<typeof setTimeout> | undefined;
  let isStopped = false;
  async function run(): Promise<void> {
    const problem = await action().then(() => undefined, reasonOf);
    if (isStopped) return;
    report(problem);
    timer = setTimeout(() => void run(), pauseMs);
  }
  void run();
  return () => {
    isStopped = true;
    clearTimeout(timer);
  };
}
