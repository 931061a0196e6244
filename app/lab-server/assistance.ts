import type { AssistanceClass, AssistanceGate, Classifier } from '../contracts/ipc/assistance.ts';

/** For a cluster without a workspace, such as a headless one. */
export const OPEN_GATE: AssistanceGate = { verdict: () => 'allow', run: async (_, work) => work() };

export function classify<Input>(classifier: Classifier<Input>, input: Input): AssistanceClass {
  return typeof classifier === 'function' ? classifier(input) : classifier;
}
