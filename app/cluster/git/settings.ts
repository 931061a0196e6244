// A repository's own settings override the learner's global ones, which may sign commits or run an employer's hooks.
import fs from 'node:fs';
import path from 'node:path';
import git from 'isomorphic-git';
import { writeWhole } from '../../base/files/index.ts';

type Settings = Readonly<Record<string, string>>;

export const AUTHOR = { name: 'Learner', email: 'learner@orrery.internal' };
export const MAIN = 'refs/heads/main';
export const PUSHED_MAIN = 'refs/remotes/origin/main';
/** Marks a chapter's working copy, with the name of its repository. */
export const REPOSITORY_SETTING = 'orrery.repository';

/** From Git 2.54, settings can define hooks, whatever `core.hooksPath` says. Git 2.55 can switch them off. */
const withoutHooks = (events: string): Settings =>
  Object.fromEntries(events.split(/\s+/).map((event) => [`hook.${event}.enabled`, 'false']));

export const WORKING_COPY_SETTINGS: Settings = {
  'user.name': AUTHOR.name,
  'user.email': AUTHOR.email,
  'commit.gpgsign': 'false',
  'tag.gpgsign': 'false',
  'push.gpgsign': 'false',
  'merge.verifySignatures': 'false',
  'push.default': 'current',
  'protocol.file.allow': 'user',
  'core.hooksPath': '.git/hooks',
  'core.excludesFile': '.git/info/exclude',
  'core.attributesFile': '.git/info/attributes',
  'core.autocrlf': 'false',
  'core.pager': 'cat',
  // The only version that the library reads.
  'index.version': '2',
  'index.skipHash': 'false',
  'remote.origin.fetch': '+refs/heads/*:refs/remotes/origin/*',
  'branch.main.remote': 'origin',
  'branch.main.merge': MAIN,
  ...withoutHooks(`pre-commit pre-merge-commit prepare-commit-msg commit-msg post-commit pre-rebase post-rewrite
    post-checkout post-merge pre-push reference-transaction`),
};

export const PUSH_TO_ORIGIN: Settings = { 'remote.pushDefault': 'origin', 'branch.main.pushRemote': 'origin' };

export const REMOTE_SETTINGS: Settings = {
  // A rewound cluster may still need a commit that was pushed away by force.
  'receive.autogc': 'false',
  // The library reads a whole pack into memory. Unpacked, a huge file costs nothing once it is out of the commit.
  'receive.unpackLimit': '1000000',
  'receive.denyNonFastForwards': 'false',
  'receive.advertisePushOptions': 'true',
  'core.hooksPath': 'hooks',
  ...withoutHooks('pre-receive update post-receive post-update reference-transaction'),
};

export async function readSetting(gitdir: string, name: string): Promise<string | undefined> {
  return (await git.getConfig({ fs, gitdir, path: name })) as string | undefined;
}

/** What the learner has set in this repository stays. */
export async function addMissingSettings(gitdir: string, settings: Settings): Promise<void> {
  const names = Object.keys(settings);
  const present = await Promise.all(names.map((name) => readSetting(gitdir, name)));
  const missing = names.filter((_, index) => present[index] === undefined);
  if (missing.length === 0) return;
  // The library would rewrite the file in place, once for each setting.
  const file = path.join(gitdir, 'config');
  const added = missing.map((name) => asText(name, settings[name]!));
  writeWhole(file, [fs.readFileSync(file, 'utf8').trimEnd(), ...added, ''].join('\n'), { mode: 0o644 });
}

/** For values that need no quotes. */
function asText(name: string, value: string): string {
  const [section, second, third] = name.split('.');
  return third ? `[${section} "${second}"]\n\t${third} = ${value}` : `[${section}]\n\t${second} = ${value}`;
}
