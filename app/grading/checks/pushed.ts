import { FluxError } from '../../cluster/git.ts';
import type { CheckType } from './check.ts';
import { judgeDocuments } from './condition.ts';

/** The cluster cannot show what Git says, because Flux does not apply a manifest that would change nothing. */
export const pushed: CheckType<'pushed'> = {
  kind: 'pushed',
  async run({ repository, path, cel }, context) {
    const { cluster, memory } = context;
    const failed = (observed: string) => ({ passed: false, expected: `${path} in a commit on main`, observed });
    const git = cluster.capability('git');
    const commit = (await git?.refs())?.[repository]?.['refs/heads/main'];
    if (!git || !commit) return failed('nothing has been pushed to main');
    // Grading repeats a check every second, so Kustomize runs once for a commit.
    if (!memory.has(commit)) {
      const rendered = await git.render({ url: git.locate(repository).url, commit }, { path }).catch(keepFluxError);
      memory.set(commit, rendered);
    }
    const documents = memory.get(commit);
    if (documents instanceof FluxError) return failed(documents.message);
    return judgeDocuments(cel, context, 'In the latest commit on `main`', { documents, commit });
  },
};

function keepFluxError(error: unknown): FluxError {
  if (error instanceof FluxError) return error;
  throw error;
}
