import { show } from '../findings/values.ts';
import { shellQuote } from '../../shared/shell-quote.ts';
import type { CheckType } from './check.ts';
import { inPod } from './in-pod.ts';
import { targetContainer, targetPods } from './target-pods.ts';

const TAIL_LINES = 500;
const COMPARED_LINES = 10;
const SHOWN_LINES = 3;

const withoutTimestamp = (line: string): string => line.slice(line.indexOf(' ') + 1);

/** As when a file is printed again and again. Each line begins with its timestamp. */
const hasRepeats = (lines: readonly string[]): boolean => new Set(lines.map(withoutTimestamp)).size < lines.length;

const withoutDoubles = (lines: readonly string[]): string[] =>
  lines.filter((line, index) => withoutTimestamp(line) !== withoutTimestamp(lines[index - 1] ?? ''));

/** A shell command that succeeds if the file has these lines with no other between them. */
const hasConsecutive = (path: string, lines: readonly string[]): string =>
  `tr '\\n' '|' < ${shellQuote(path)} | grep -qF -e ${shellQuote(`${lines.join('|')}|`)}`;

/** The recent log of one of the Pods contains a text. With `grows`, a newer such line has appeared since the first run, and none repeats. */
export const logs: CheckType<'logs'> = {
  kind: 'logs',
  async run(spec, context) {
    const { cluster, signal, memory } = context;
    let observed = 'there is no such Pod';
    for (const pod of await targetPods(spec, context)) {
      const query = new URLSearchParams({ container: targetContainer(spec, pod), tailLines: String(TAIL_LINES) });
      if (spec.grows || spec.copies) query.set('timestamps', 'true');
      const path = `/api/v1/namespaces/${pod.metadata!.namespace!}/pods/${pod.metadata!.name!}/log`;
      // Shifted timestamps would make an old line look new.
      const headers = { 'orrery-clock': 'cluster' };
      const { code, body } = await cluster.client.raw('GET', `${path}?${query.toString()}`, { headers, signal });
      observed =
        code === 200 ? `its last lines are ${show(body.trim().split('\n').slice(-SHOWN_LINES))}` : 'it has no log';
      if (code !== 200 || !body.includes(spec.contains)) continue;
      const matching = body.split('\n').filter((line) => line.includes(spec.contains));
      observed = 'the same lines again and again';
      // An app that restarts within a second writes a line twice. The comparison with its file decides those.
      if (spec.grows && hasRepeats(spec.copies ? withoutDoubles(matching) : matching)) continue;
      const last = matching.at(-1);
      if (!memory.has(path)) memory.set(path, last);
      observed = 'no new lines';
      if (spec.grows && memory.get(path) === last) continue;
      if (spec.copies) {
        observed = `lines that are not those of ${spec.copies.path}`;
        const run = hasConsecutive(spec.copies.path, matching.slice(-COMPARED_LINES).map(withoutTimestamp));
        const source = { namespace: spec.namespace, pod: pod.metadata!.name!, container: spec.copies.container };
        if (!(await inPod.run({ ...source, run }, context)).passed) continue;
      }
      return { passed: true, expected: '', observed: '' };
    }
    if (!context.wantsFindings) return { passed: false, expected: '', observed: '' };
    const expected = `the log ${spec.grows ? 'keeps getting new lines with' : 'contains'} ${show(spec.contains)}`;
    return { passed: false, expected, observed };
  },
};
