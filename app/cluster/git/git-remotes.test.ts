import { execFileSync, spawnSync } from 'node:child_process';
import fs from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import type { GitRefs } from '../git.ts';
import { GitRemotes } from './git-remotes.ts';
import { followRemotes } from './remote-address.ts';

const version = String(spawnSync('sh', ['-c', 'git --version']).stdout);
const REMOTES = 'state/a/cluster/git';

describe.skipIf(!version.startsWith('git'))('a chapter’s repository', () => {
  let home: string;
  let files: string;
  let remotes: GitRemotes;
  let start: GitRefs;

  /** `save TEXT` commits a new version of the file. */
  function sh(script: string, cwd = files) {
    const env = { PATH: process.env['PATH'], HOME: home, REMOTE: remotes.locate('shop').remote, GIT_EDITOR: 'true' };
    const save = 'save() { echo $1 > file; git add file; git commit -qm $1; }';
    return String(execFileSync('sh', ['-ec', `${save}; ${script}`], { cwd, env, stdio: 'pipe' })).trim();
  }

  async function fetched() {
    const { url } = remotes.locate('shop');
    const { commit, subject } = await remotes.fetch(url, { branch: 'main' });
    await remotes.measure({ url, commit });
    return subject;
  }

  beforeEach(async () => {
    home = fs.mkdtempSync(path.join(tmpdir(), 'orrery é '));
    files = path.join(home, 'data/workspaces/a');
    remotes = new GitRemotes({ folder: path.join(home, 'data', REMOTES), tools: undefined, onPush: () => [] });
    await remotes.connect('shop', files);
    sh('save first; git push');
    start = await remotes.refs();
  });
  afterEach(() => remotes.close().then(() => fs.rmSync(home, { recursive: true })));

  const DIVERGE = 'save theirs; git push; git reset --hard HEAD~';
  test.each([
    `${DIVERGE}; save mine; ! git pull --rebase`,
    `${DIVERGE}; save mine; ! git rebase --apply origin/main`,
    `${DIVERGE}; save other; echo mine > file; ! git pull --rebase --autostash`,
    `${DIVERGE}; save mine; ! git cherry-pick origin/main`,
    'git rm file; git commit -m gone; git push; git reset --hard HEAD~; save mine; ! git pull --no-rebase',
    'save a; save b; save mine; ! git revert HEAD~ HEAD~2',
    'save a; save mine; git bisect start HEAD HEAD~2',
    'echo mine > file; touch .git/index.lock; echo damaged > .git/index',
    'echo mine > file; git commit --amend -am a; git push -f; git reflog expire --expire=now --all; git gc --prune=now',
    'save mine; git remote remove origin',
    'echo mine > file; rm -rf .git',
    'rm -rf .git; git init; git config user.name Me; git config user.email me@example.com; save mine',
    'save mine; echo junk > "$REMOTE/refs/.DS_Store"',
  ])('a reset keeps the work and gets Git going after: %s', async (trouble) => {
    const clean = sh('git status');
    sh(trouble);
    await remotes.connect('shop', files);
    await remotes.restore(start, files);
    expect(sh('cat file; git status')).toBe(`first\n${clean}`);
    expect(sh('git grep -h mine $(git branch --list "before-reset-*")')).toContain('mine');
    sh('save next; git push');
    expect(await fetched()).toBe('next');
  });

  test('a reset with nothing to keep makes no branch', async () => {
    sh('touch notes');
    await remotes.restore(start, files);
    expect(sh('git branch; git status -s')).toBe('* main\n?? notes');
  });

  test('global settings stop no commit or push', async () => {
    const settings = [
      'remote.pushDefault fork',
      'branch.main.pushRemote fork',
      'protocol.file.allow never',
      'push.pushOption ci.skip',
      'receive.denyNonFastForwards true',
      // Earlier versions ignore these hooks, and 2.54 cannot switch them off.
      ...(version.includes(' 2.54.') ? [] : ['pre-commit', 'pre-push', 'pre-receive']).map(
        (on) => `hook.no.event ${on}`,
      ),
      'hook.no.command false',
    ];
    sh(settings.map((setting) => `git config --global --add ${setting}`).join(';'));
    sh('git commit --amend -m again; git push -f; git switch -c side; git push');
    expect(await fetched()).toBe('again');
    expect(sh('git config hook.pre-commit.enabled')).toBe('false');
  });

  test('an oversized push stops mattering with the next commit', async () => {
    fs.writeFileSync(path.join(files, 'big'), Buffer.alloc(33 * 2 ** 20));
    // With more than 100 objects, Git would keep the push as a pack.
    sh(
      'git config --global core.compression 0; for n in $(seq 101); do echo $n > $n; done; git add .; save big; git push',
    );
    await expect(fetched()).rejects.toThrow('git rm --cached');
    sh('git rm --cached big; save small; git push');
    expect(await fetched()).toBe('small');
    sh('git -C "$REMOTE" gc');
    await expect(fetched()).rejects.toThrow('git gc --prune=now');
  }, 60_000);

  test('in a copy of the data folder, pushes stay in the copy, and the learner’s remote stays theirs', async () => {
    sh('git clone "$REMOTE" clones/one; git remote add mine /srv/git/shop.git; cp -R ~/data ~/copy');
    const copy = path.join(home, 'copy/workspaces/a');
    sh('save copied; cd clones; git push', copy);
    await followRemotes(copy, path.join(home, 'copy', REMOTES));
    expect(sh('cd clones/one; git pull -q; cat file', copy)).toBe('copied');
    expect(sh('git remote get-url mine', copy)).toBe('/srv/git/shop.git');
    expect(await fetched()).toBe('first');
  });

  test.each([
    'git remote set-url origin ~/mine',
    'git remote set-url --push origin ~/mine',
    'git remote add fork ~/mine; git config branch.main.pushRemote fork',
  ])('solutions may not push after "%s", until the advice is followed', async (choice) => {
    const check = () => remotes.connect('shop', files).then(() => remotes.checkPushTarget('shop', files));
    sh(`git init --bare ~/mine; ${choice}`);
    const refusal = String(await check().catch(String));
    expect(refusal).toContain('your own remote');
    sh(refusal.split('run: ')[1]!);
    await check();
    sh('save next; git push');
    expect(await fetched()).toBe('next');
  });

  test.each([
    'git init; git remote add origin ~/mine',
    'git init --object-format=sha256',
    'git init --separate-git-dir ~/mine',
  ])('a repository from "%s" is left alone', async (own) => {
    sh(`rm -rf .git; ${own}`);
    const settings = sh('git config --list');
    await expect(remotes.connect('shop', files)).rejects.toThrow('of your own');
    expect(sh('git config --list')).toBe(settings);
  });
});
