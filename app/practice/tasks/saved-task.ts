// An attempt keeps a copy of its task, and those of version 0.2 have `mayChange` in place of `targets`.
import { parseTask, type TaskFile } from './task-file.ts';

interface SavedPart {
  readonly mayChange?: Readonly<Record<string, string | readonly string[]>>;
}

/** Its lists of fields no longer count, except where they name a privilege. */
function needsPrivileges(key: string, fields: string | readonly string[]): boolean {
  if (/^(\w*RoleBinding|\*) /.test(key)) return true;
  return typeof fields !== 'string' && fields.some((word) => /^host|^privileged$|^Unconfined$|^capab/.test(word));
}

function withTargets<Part extends object>(part: Part): Part {
  const { mayChange, ...rest } = part as Part & SavedPart;
  if (!mayChange) return part;
  const targets = Object.keys(mayChange);
  const privileged = targets.filter((key) => needsPrivileges(key, mayChange[key]!));
  return { ...rest, targets, privileged: [...privileged, 'DaemonSet kube-system/*'] } as Part;
}

/** @throws ChapterError */
export function parseSavedTask(source: string): TaskFile {
  const saved = parseTask(source);
  const { matter, choices } = saved;
  return {
    ...saved,
    matter: { ...matter, data: withTargets(matter.data as object) },
    choices: { ...choices, variants: choices.variants.map(withTargets) },
  };
}
