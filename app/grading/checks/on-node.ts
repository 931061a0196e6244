import { unlessAborted } from '../../base/lifecycle/index.ts';
import type { CheckSpecs } from '../../contracts/lab/index.ts';
import { commandFinding } from '../findings/command-finding.ts';
import { misplacedResult } from '../findings/misplaced-file.ts';
import { shellQuote } from '../../shared/shell-quote.ts';
import type { CheckContext, CheckType } from './check.ts';
import { hasLoadedItsFiles } from './loaded.ts';

const TIMEOUT_MS = 20_000;
const KEPT_OUTPUT = 2_000;

/** Runs a chapter's command in the simulated shell of a node. @throws on any other cluster, whose nodes are real */
export async function runOnNode(
  { node, run }: CheckSpecs['onNode'],
  { cluster }: Pick<CheckContext, 'cluster'>,
): Promise<{ code: number; output: string }> {
  const shell = cluster.provider === 'sim' ? cluster.capability('nodeShell')?.open(node) : undefined;
  if (!shell) throw new Error(`There is no simulated node ${node}.`);
  const finish = async (): Promise<{ code: number; output: string }> => {
    let output = '';
    for await (const bytes of shell.output) {
      // Keys that arrive before the first prompt are lost.
      if (output === '') shell.write(Buffer.from(`sh -c ${shellQuote(run)}; exit $?\n`));
      output = (output + Buffer.from(bytes).toString()).slice(-KEPT_OUTPUT);
    }
    return { code: await shell.exited, output };
  };
  try {
    const result = await unlessAborted(finish(), AbortSignal.timeout(TIMEOUT_MS));
    if (!result) throw new Error(`A command on ${node} did not finish.`);
    return result;
  } finally {
    shell.dispose();
  }
}

/** A command on a simulated node exits with 0. */
export const onNode: CheckType<'onNode'> = {
  kind: 'onNode',
  async run(command, context) {
    const { code } = await runOnNode(command, context);
    if (code === 0 && command.loadedBy) return hasLoadedItsFiles(command.node, command.loadedBy, context);
    if (code === 0) return { passed: true, expected: '', observed: '' };
    const misplaced = context.wantsFindings && misplacedResult(command.run, command.node, context);
    if (misplaced) return misplaced;
    const print = async (run: string): Promise<string> => (await runOnNode({ ...command, run }, context)).output;
    // A command that logs in to other nodes only starts on this one.
    const place = /\bssh /.test(command.run) ? undefined : `on ${command.node}`;
    return { passed: false, ...(await commandFinding(command, { place, code }, print)) };
  },
};
