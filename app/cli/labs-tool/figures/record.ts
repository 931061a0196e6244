// Runs every combination of a figure on a cluster of its own.
import type { FigureLine, FigureSpec, Observations, Recording } from '../../../contracts/lab/figure.ts';
import { digestOfRuns, type Combination, type FigureFile } from '../../../course/figures/figure-file.ts';
import { storedRecording } from '../../../course/figures/recording.ts';
import type { Issue } from '../../../course/loader/front-matter.ts';
import { shapeFor } from '../../../course/place.ts';
import type { ShellTools } from '../../../course/solution-shell/script-shell.ts';
import { milliseconds } from '../../../grading/checks/duration.ts';
import { shellQuote } from '../../../shared/shell-quote.ts';
import { FigureShell } from './figure-shell.ts';
import { HeldCluster } from './held-cluster.ts';
import { observeNode } from './node-observation.ts';
import { Observer } from './observe.ts';
import { keepingUnchanged } from './steady.ts';

/** Files for tools, which no API server takes. */
const TOOL_CONFIG = /^apiVersion: .*(config|kubeadm|audit)\.k8s\.io\/|^apiVersion: kind\.|^kind: Config$/m;

/** The manifests that no command uses, so that only a dry run can show a mistake in them. */
function unusedManifests({ files, run }: FigureSpec): string[] {
  const commands = JSON.stringify(run);
  return Object.entries(files)
    .filter(([name, text]) => /^[^/]+\.ya?ml$/.test(name) && /^kind: /m.test(text) && !TOOL_CONFIG.test(text))
    .map(([name]) => name)
    .filter((name) => !commands.includes(name) && !files['kustomization.yaml']?.includes(name));
}

async function observe(figure: FigureFile, { name, spec }: Combination, tools: ShellTools): Promise<Observations> {
  const held = await HeldCluster.start({ workers: spec.cluster.workers ?? 2, ...shapeFor(spec) });
  const shell = new FigureShell(held, tools, spec.files);
  const observer = new Observer(held);
  const play = async (line: FigureLine): Promise<unknown> => {
    const { command, node, wait, cel, http, times, hops, timeline, inside } = line;
    if (command?.trim()) return shell.run(command, node);
    if (wait) return held.pass(milliseconds(wait));
    if (cel) return observer.evaluate(cel);
    if (http) return observer.request(http, times);
    if (hops) return shell.hopsOf(hops);
    if (inside) return observeNode(held, inside.node, inside.part);
    return timeline && observer.timeline(timeline, shell);
  };
  const at = (path: Issue['path'], work: Promise<unknown>): Promise<unknown> =>
    work.catch(({ message }: Error) => figure.refuse([{ path, message: name ? `with ${name}, ${message}` : message }]));
  const observations: Record<string, unknown> = {};
  try {
    if (spec.run.some(({ hops }) => hops)) await shell.keepJourneys();
    for (const [index, line] of spec.run.entries()) {
      const result = await at(['run', index], play(line));
      if (line.as) observations[line.as] = result ?? null;
    }
    for (const file of unusedManifests(spec))
      await at(['files', file], shell.run(`kubectl apply --dry-run=server -f ${shellQuote(file)}`));
    return observations;
  } finally {
    await shell[Symbol.asyncDispose]();
    await held[Symbol.asyncDispose]();
  }
}

/** @throws ChapterError with the line that failed */
export async function recordFigure(figure: FigureFile, tools: ShellTools): Promise<Recording> {
  const stored = storedRecording(figure)?.observed ?? {};
  const observed: Recording['observed'] = {};
  for (const combination of figure.combinations) {
    const fresh = await observe(figure, combination, tools);
    observed[combination.name] = keepingUnchanged(stored[combination.name] ?? {}, fresh);
  }
  return { runs: digestOfRuns(figure), observed };
}
