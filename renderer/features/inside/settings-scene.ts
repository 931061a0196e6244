import type { PodSetting, SettingSource, SettingType } from '../../../app/contracts/explain/pod-settings.ts';
import { groupBy } from '../../../app/shared/diagram/group-by.ts';

/** The lines of rows and headings that fit on a laptop. */
const MAX_LINES = 12;

const LABELS: Readonly<Record<SettingType, string>> = {
  variable: 'variable',
  file: 'file',
  command: 'command',
  arguments: 'arguments',
  user: 'user',
  filesystem: 'root files',
  account: 'account',
  dns: 'DNS search',
};

/** A step that is about one type of row also shows those that belong with it. */
const TOPICS: readonly (readonly string[])[] = [
  ['variable', 'file'],
  ['command', 'arguments'],
  ['user', 'filesystem', 'account'],
  ['dns'],
];

type Tone = 'failed' | 'differs' | 'plain';

export interface SettingRow extends PodSetting {
  readonly label: string;
  readonly tone: Tone;
  /** What stands for a value that is not shown, or says what is wrong with it. */
  readonly askedNote: string;
  readonly actualNote: string;
}

export interface SettingsScene {
  readonly sources: readonly {
    readonly title: string;
    readonly kind: SettingSource['kind'];
    readonly rows: readonly SettingRow[];
  }[];
  readonly foldedCount: number;
  readonly sentence: string;
}

export interface SettingsOptions {
  readonly isSimulated: boolean;
  readonly isUnfolded: boolean;
  /** The type of row that a step is about. */
  readonly focus?: string | undefined;
}

const titleOf = ({ kind, name }: SettingSource): string => (kind === 'Pod' ? "The Pod's spec" : `${kind} ${name}`);

export function settingsScene(settings: readonly PodSetting[], options: SettingsOptions): SettingsScene {
  const rows = settings.map(rowOf);
  const rankOf = ({ tone, type }: SettingRow): number =>
    [tone === 'failed', tone === 'differs', type === options.focus, true].indexOf(true);
  const ranked = rows.toSorted((one, other) => rankOf(one) - rankOf(other));
  const topic = TOPICS.find((types) => types.includes(options.focus ?? ''));
  const relevant = ranked.filter(({ type, tone }) => tone !== 'plain' || topic?.includes(type));
  const shown = options.isUnfolded ? rows : thoseThatFit(topic && relevant.length > 0 ? relevant : ranked);
  const groups = groupBy(
    rows.filter((row) => shown.includes(row)),
    ({ source }) => titleOf(source),
  );
  return {
    sources: [...groups].map(([title, own]) => ({ title, kind: own[0]!.source.kind, rows: own })),
    foldedCount: rows.length - shown.length,
    sentence: ranked[0] ? sentenceOf(ranked[0], rows, options) : '',
  };
}

function thoseThatFit(rows: readonly SettingRow[]): SettingRow[] {
  const headings = new Set<string>();
  return rows.filter(({ source }, index) => headings.add(titleOf(source)).size + index < MAX_LINES);
}

function rowOf(setting: PodSetting): SettingRow {
  const { type, source, missing, isOptional, state, actual } = setting;
  const differs = state === 'outdated' || (state === 'absent' && !missing);
  const notes = {
    current: actual === undefined ? 'hidden' : '',
    outdated: 'out of date',
    absent: 'not there',
    unknown: '',
  };
  const row = {
    ...setting,
    label: LABELS[type],
    tone: differs ? 'differs' : 'plain',
    actualNote: notes[state],
  } as const;
  if (!missing) return { ...row, askedNote: source.kind === 'Secret' ? 'hidden' : '' };
  const askedNote = `no such ${missing === 'key' ? 'key' : source.kind}`;
  return isOptional ? { ...row, askedNote: `${askedNote} (optional)` } : { ...row, askedNote, tone: 'failed' };
}

function sentenceOf(first: SettingRow, rows: readonly SettingRow[], { isSimulated }: SettingsOptions): string {
  const isRead = rows.some(({ state }) => state !== 'unknown');
  if (first.tone === 'failed') {
    const lack = first.missing === 'key' ? `has no key ${first.key}` : 'does not exist';
    return `${titleOf(first.source)} ${lack}, so ${isRead || !isSimulated ? 'a new Pod could not' : 'the container cannot'} start.`;
  }
  if (first.tone === 'differs') return differenceOf(first, rows);
  if (isRead) return originOf(first, rows);
  return isSimulated
    ? 'There is no container yet. The kubelet reads these values when it creates one.'
    : 'This is what the Pod asks for. On a real cluster, Orrery does not read what the container has.';
}

function differenceOf(first: SettingRow, rows: readonly SettingRow[]): string {
  const pending = rows.find(({ follows, tone }) => follows && tone === 'differs');
  if (pending)
    return `${titleOf(pending.source)} has changed. The kubelet will update the file within a minute or two.`;
  const title = titleOf(first.source);
  const hasFollowed = rows.some(
    ({ follows, state, source, key }) =>
      follows && state === 'current' && key === first.key && titleOf(source) === title,
  );
  const kept = first.type === 'file' ? 'A subPath file' : 'The variable';
  return `${hasFollowed ? 'The file has followed the change' : `${title} has changed`}. ${kept} stays as it was until a new container starts.`;
}

function originOf({ type, source, asked }: SettingRow, rows: readonly SettingRow[]): string {
  const giver = ({ kind }: SettingSource): string => (kind === 'Image' ? 'the image' : 'the Pod');
  switch (type) {
    case 'variable':
    case 'file':
      return 'Each value in the container matches its source.';
    case 'command':
    case 'arguments': {
      const [program, rest] = rows.filter((row) => row.type === 'command' || row.type === 'arguments');
      if (!program || !rest || program.source.kind === rest.source.kind)
        return `The whole command line comes from ${giver(source)}.`;
      return "The program is the image's ENTRYPOINT, and the Pod's args take the place of its CMD.";
    }
    case 'user':
      return `The process runs as the Linux user that ${giver(source)} names. To the API server, it is its ServiceAccount.`;
    case 'filesystem':
      return 'The container can write only to its volumes.';
    case 'account':
      return asked
        ? `With a token, the container calls the API server as ServiceAccount ${asked}.`
        : 'This Pod has no ServiceAccount.';
    case 'dns':
      return 'A short name is tried with each search domain of /etc/resolv.conf, from left to right.';
  }
}
