import { OrreryError } from '../base/errors/index.ts';
import type { TrafficTarget } from '../contracts/explain/traffic.ts';
import type { Explanations } from '../explain/explanations.ts';
import { findSource } from '../explain/request/source.ts';
import { findEntry } from '../explain/traffic/entry.ts';
import type { Visitors } from '../explain/traffic/visitors.ts';
import { counted } from '../explain/why/words.ts';
import type { LabCommand, LabContext } from './command.ts';
import { parseFlags } from './flags.ts';
import { parseTarget, TARGET_FLAGS } from './traffic-target.ts';

const USAGE = 'usage: lab traffic start URL [FROM] [-n NS], stop or status [--json]';
const OPTIONS = { ...TARGET_FLAGS, json: { type: 'boolean' } } as const;

export const trafficCommand: LabCommand = {
  section: 'understand',
  usage: [
    'lab traffic start URL [FROM]       Send visitors to a URL, or to service/NAME',
    '  -n NS                            Take NAME from this namespace',
    '  --rate N                         Send N requests a second instead of 4',
    'lab traffic stop|status [--json]   Stop them, or count their requests',
  ],
  needs: 'visitors',
  assistance: 'insight',
  run: runTraffic,
};

/** `lab traffic`. Failed requests are a result, and not a failure of the command. */
async function runTraffic(args: readonly string[], context: LabContext): Promise<string> {
  const { explanations } = context;
  const { values, positionals } = parseFlags(args, OPTIONS, USAGE);
  const [verb = 'status', to, from, ...extra] = positionals;
  const { visitors } = explanations;
  let text: string;
  if (verb === 'start' && to && extra.length === 0) {
    text = await start({ ...(await parseTarget(to, values, context)), from }, explanations);
  } else if ((verb === 'stop' || verb === 'status') && to === undefined) {
    if (verb === 'stop') visitors.stop();
    text = formatStatus(visitors);
  } else throw new Error(USAGE);
  return values.json ? JSON.stringify(visitors.status) : text;
}

async function start(target: TrafficTarget, { why, visitors }: Explanations): Promise<string> {
  const context = await why.investigation();
  if (target.from !== undefined) findSource(target.from, context);
  const entry = findEntry(target, context);
  if (typeof entry === 'string') throw new OrreryError('no-target', entry);
  visitors.startByCommand(target);
  if (entry.obstacle) return `${entry.obstacle} They start when it has one.`;
  const origins = entry.clients.map(({ node, pod }) => (pod ? `Pod ${pod.metadata.name}` : (node ?? 'the internet')));
  const next = visitors.state === 'paused' ? 'They wait, because the clock is paused.' : 'See: lab traffic status';
  return `Visitors request ${entry.url.href} from ${origins.join(', ')}. ${next}`;
}

const STATES = {
  on: 'Visitors are on',
  off: 'Visitors are off',
  paused: 'Visitors wait, because the clock is paused',
  unavailable: 'Visitors need the simulated cluster',
};

function formatStatus({ state, target, status, recent, responseMs }: Visitors): string {
  if (!target || state === 'unavailable') return `${STATES[state]}.`;
  const pods = Object.entries(status.byPod).sort(([a], [b]) => a.localeCompare(b, 'en'));
  const width = Math.max(...pods.map(([name]) => name.length), 'POD'.length);
  const failure = recent.findLast((visit) => visit.failure)?.failure;
  return [
    `${STATES[state]}: ${counted(status.sent, 'request')} to ${target.to}, ${status.failed} failed.`,
    pods.length > 0 && `${'POD'.padEnd(width)}   ANSWERED`,
    ...pods.map(([name, count]) => `${name.padEnd(width)}   ${count}`),
    failure && `Last failure: ${failure.summary}`,
    responseMs !== undefined && `Median response time: ${responseMs < 1 ? 'under 1' : responseMs} ms`,
    status.caveat,
  ]
    .filter(Boolean)
    .join('\n');
}
