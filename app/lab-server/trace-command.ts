import { elapsed } from '../shared/elapsed.ts';
import type { Hop, JourneyView } from '../contracts/explain/journey.ts';
import type { LabCommand, LabContext } from './command.ts';

export const traceCommand: LabCommand = {
  section: 'understand',
  usage: ['lab trace [--json]                 Show what your last change caused'],
  assistance: 'insight',
  run: trace,
};

/** `lab trace [--json]`: the journey of the last command that changed something. */
function trace(args: readonly string[], { explanations }: LabContext): string {
  if (args.some((arg) => arg !== '--json')) throw new Error('usage: lab trace [--json]');
  const journey = explanations.journeys.lastChange();
  if (!journey) throw new Error('no command has changed this cluster yet. Try: kubectl run web --image=nginx:1.27');
  return args.includes('--json') ? JSON.stringify(journeyJson(journey)) : journeyText(journey);
}

function journeyJson({ command, hops, ghosts, beats }: JourneyView): object {
  const happened = hops.map((hop) => ({ ...hop, summary: [sentenceOf(hop), ...hop.reasons.slice(0, 1)].join(' ') }));
  const blocked = ghosts.filter(({ state }) => state === 'blocked');
  return {
    command,
    hops: [...happened, ...blocked].map(({ component, summary, object }) => ({ component, summary, object })),
    beats: beats.map((beat) => ({ summary: sentenceOf(beat) })),
  };
}

function sentenceOf({ summary, inferred }: Pick<Hop, 'summary' | 'inferred'>): string {
  return inferred ? `${summary} (inferred)` : summary;
}

export function journeyText({ command, hops, ghosts, isTruncated }: JourneyView): string {
  const row = (number: string, time: string, text: string): string =>
    `${number.padStart(3)} ${time.padStart(8)}  ${text}`;
  const lines = [
    ...command.split('\n'),
    ...hops.flatMap((hop) => [
      row(String(hop.number), elapsed(hop.startMs), sentenceOf(hop) + repeatsOf(hop)),
      ...hop.reasons.map((reason) => row('', '', `  ${reason}`)),
    ]),
    ...(isTruncated ? [row('', '', `Only the first ${hops.length} hops are kept.`)] : []),
    ...ghosts.map(({ summary }) => row('-', 'not yet', summary)),
  ];
  // Event messages quote containers' output, which must not reach the terminal as control sequences.
  return lines.map((line) => line.replace(/\p{Cc}/gu, ' ').trimEnd()).join('\n');
}

function repeatsOf({ isProblem, times, count }: Hop): string {
  return isProblem && times > Math.max(1, count) ? ` (${times} times)` : '';
}
