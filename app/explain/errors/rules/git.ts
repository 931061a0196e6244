import type { Command } from '../command/command.ts';
import { group, type Advice, type Rules } from './rule.ts';

function nothingToPush(command: Command, branch: string): Advice {
  const current = /refs\/heads\/(\S+)/.exec(command.around.files.read('.git/HEAD') ?? '')?.[1];
  if (current && current !== branch && branch !== 'HEAD')
    return { explanation: `There is no branch ${branch} here. Yours is called ${current}.`, fix: 'git branch' };
  return {
    explanation: `There is no commit on ${branch} yet, and Git pushes only commits. Run git add and git commit first.`,
    fix: 'git status',
  };
}

/** Git asks for an upstream before it notices that the branch has no commit. */
function noUpstream(command: Command, remote: string, branch: string): Advice {
  const { files } = command.around;
  const hasCommit = [`refs/heads/${branch}`, 'packed-refs', 'reftable'].some((name) => files.exists(`.git/${name}`));
  if (files.isFolder('.git') && !hasCommit) return nothingToPush(command, branch);
  return {
    explanation: `Git does not know yet where to push the branch ${branch}. Name the remote once.`,
    fix: `git push -u ${command.quote(remote)} ${command.quote(branch)}`,
  };
}

/** The first mistakes with Git. No fix discards a change or a commit. */
export const GIT: Rules = group(
  { isFor: ({ name }) => name === 'git' },
  {
    'git-nothing-staged': {
      when: /^(?:no changes|nothing) added to commit/m,
      typed: /\bgit .*\bcommit\b/,
      explainsSuccess: true,
      say: ({ output }) => ({
        explanation:
          'Git made no commit, because none of your changes is staged. Stage them with git add, then commit again.',
        fix: output.includes('Untracked files') ? 'git add .' : 'git add -u',
      }),
    },
    'git-nothing-changed': {
      when: /^nothing to commit/m,
      typed: /\bgit .*\bcommit\b/,
      say: ({ output }) =>
        output.includes('is ahead of')
          ? { explanation: 'Everything is committed already, but not pushed yet.', fix: 'git push' }
          : 'Git made no commit, because no file has changed. Is your edit saved?',
    },
    'git-no-commit': { when: /^error: src refspec (?:refs\/heads\/)?(\S+) does not match any/m, say: nothingToPush },
    'git-behind': {
      when: /\[rejected\].*\((?:non-fast-forward|fetch first)\)|Need to specify how to reconcile divergent/,
      say: 'The remote branch has a commit that yours lacks, so pull it before you push. To take a pushed commit back, use git revert instead of a reset or an amend.',
      fix: 'git pull --rebase',
    },
    'git-no-upstream': {
      when: /has no upstream branch[^]*--set-upstream (\S+) (\S+)/,
      say: noUpstream,
    },
    'git-nothing-pushed': {
      when: /^Everything up-to-date\s*$/,
      explainsSuccess: true,
      say: 'Git pushed nothing, because there is no new commit. If you have changed a file, commit it first.',
      fix: 'git status',
    },
    'git-unquoted-message': {
      when: /^error: pathspec '(.+?)' did not match|^fatal: paths '(\S+) \.\.\.' with -a/m,
      typed: /(?<=\bcommit .*-a?m )(\w+(?: \w+)+)$/,
      say: 'Git read "$1" as a file. A message with spaces needs quotes.',
      rewrite: '"$1"',
    },
    'git-no-author': {
      when: /Please tell me who you are/,
      say: 'A commit needs an author. Set user.name and user.email with git config, then commit again.',
    },
    'git-no-repository': {
      when: /^fatal: not a git repository/m,
      say: 'This folder is not in a Git repository. Change to the folder that has one, or start one with git init. In a chapter that uses Git, Reset step restores a deleted .git.',
    },
    'git-no-remote': {
      when: /does not appear to be a git repository|No configured push destination/,
      say: 'Git has no remote to use, or finds no repository at its address. Check the name and the address of the remote.',
      fix: 'git remote -v',
    },
  },
);
