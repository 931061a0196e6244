/** The self-test starts the app twice: the second run must find the work of the first. */
export const SELF_TEST_RUNS = ['first', 'again'] as const;
export type SelfTestRun = (typeof SELF_TEST_RUNS)[number];

/** In a data folder, this file names the run. A learner's folder has none, so no flag can turn the test on their work. */
export const SELF_TEST_FILE = 'self-test-run';
/** The app appends each `SelfTestLine` to this file as JSON. Started from a desktop, it has no standard output. */
export const SELF_TEST_REPORT = 'self-test-report';

/** `stage` and `passed` also say that the stage before has passed. */
export type SelfTestEvent =
  | { readonly type: 'stage'; readonly name: string }
  | { readonly type: 'failed'; readonly reason: string }
  | { readonly type: 'passed' };

export type SelfTestLine =
  SelfTestEvent | { readonly type: 'started'; readonly pid: number } | { readonly type: 'quit' };
