import type { CertificateFacts, FileSettings, PackageFacts } from '../../../contracts/inspection/node-facts.ts';
import type { Verdict } from '../compare/verdict.ts';
import { differs, failed, plain, quiet, roughly, type Words } from '../words.ts';

/** One thing on a node's disk, beside what it has brought about. */
export interface SetupRow {
  readonly name: string;
  readonly disk: Words;
  readonly effect: Words;
  /** A sentence, if something is wrong. */
  readonly problem?: string | undefined;
  /** A sentence for when a step points at the row. */
  readonly about?: string | undefined;
  /** A unit's own words. */
  readonly error?: string | undefined;
  /** Of a setting: the row of its file. A setting is drawn only if it differs, has changed or is asked for. */
  readonly parent?: string | undefined;
  /** It only sums up the rows below it. */
  readonly isSummary?: boolean;
  /** Absent: it differs if it has a problem, and otherwise agrees. */
  readonly verdict?: Verdict;
  /** There is no such thing on the disk. */
  readonly isAbsent?: boolean;
  /** What `effect` should say as an earlier state, if that is shorter. */
  readonly state?: string;
  /** What has changed since the step began, as it was then. */
  readonly was?: { readonly disk?: string | undefined; readonly effect?: string | undefined } | undefined;
  readonly isNew?: boolean;
}

export interface SetupGroup {
  readonly id: 'kernel' | 'containerd' | 'kubelet' | 'control-plane' | 'pod-network' | 'tools';
  /** The line that stays when the group is folded. */
  readonly head: SetupRow;
  readonly rows: readonly SetupRow[];
}

export const NOTHING = quiet('');
export const NOT_SET = 'not set';

export const verdictOf = ({ verdict, problem }: SetupRow): Verdict => verdict ?? (problem ? 'differs' : 'agrees');

export function packageWords(installed: PackageFacts | undefined): Words {
  if (!installed?.version) return quiet('not installed');
  return plain(`${installed.version}${installed.isHeld ? ', on hold' : ''}`);
}

export function validity(notAfter: CertificateFacts['notAfter'], now: number): Words {
  return notAfter > now ? plain(`valid for ${roughly(notAfter - now)}`) : failed('expired');
}

/** @param loaded undefined if the program does not run, or does not tell */
export function settingRows(parent: string, onDisk: FileSettings, loaded: FileSettings | undefined): SetupRow[] {
  const valueIn = (settings: FileSettings, name: string): string => settings[name] || NOT_SET;
  return Object.keys({ ...onDisk, ...loaded }).map((name) => {
    const disk = plain(valueIn(onDisk, name));
    if (!loaded) return { name, parent, disk, effect: NOTHING };
    const value = valueIn(loaded, name);
    return { name, parent, disk, effect: value === disk.text ? disk : differs(`still ${value}`) };
  });
}
