// models fluxcd/source-controller: GitRepositoryReconciler
import { dequal } from 'dequal';
import { rfc3339 } from '../../../base/clock/index.ts';
import type { Checkout } from '../../../cluster/git.ts';
import type { FluxController } from './controller.ts';
import { UNSIMULATED_FIELDS } from './crds.ts';
import { asFluxError, type Reconciliation } from './reconciliation.ts';
import { durationMs, gitRepositories, recordKey, type GitRepository } from './types.ts';

export const sourceController: FluxController<GitRepository> = {
  name: 'source-controller',
  type: gitRepositories,
  async reconcile(pass) {
    const { interval, provider = 'generic' } = pass.object.spec;
    try {
      pass.refuseFields([
        ...Object.keys(UNSIMULATED_FIELDS.GitRepository),
        ...(provider === 'generic' ? [] : ['provider']),
      ]);
      return (await fetchCommit(pass)) ? durationMs(interval) : 'backoff';
    } catch (error) {
      const failure = asFluxError(error, 'GitOperationFailed', 'failed to checkout and determine revision: ');
      pass.mark('Reconciling', 'True', 'Progressing', progressOf(pass));
      pass.mark('FetchFailed', 'True', failure.reason, failure.message);
      pass.fail(failure);
      pass.event('Warning', failure.message);
      return failure.limit ? durationMs(interval) : 'backoff';
    }
  },
};

function progressOf({ status, object: { metadata } }: Reconciliation<GitRepository>): string {
  if (!status.artifact) return 'building artifact';
  if (status.observedGeneration === metadata.generation) return 'reconciliation in progress';
  return `processing object: new generation ${status.observedGeneration} -> ${metadata.generation}`;
}

/** @returns false if this cluster has no repositories to ask */
async function fetchCommit(pass: Reconciliation<GitRepository>): Promise<boolean> {
  const { object, status } = pass;
  const { askGit, records, clock } = pass.context;
  const { url, ref = {}, ignore } = object.spec;
  const found = await askGit((git) => git.fetch(url, ref));
  if (!found) return false;
  const { commit, revision, subject, push } = found;
  const checkout: Checkout = { url, commit, ...(ignore && { ignore }) };
  const before = status.artifact;
  const key = recordKey('artifact', object);
  if (before?.revision !== revision || !dequal(records.get(key), checkout)) {
    const contents = (await askGit((git) => git.measure(checkout)))!;
    // An old push is not why a new or edited GitRepository fetches.
    if (pass.condition('Ready')?.observedGeneration === object.metadata.generation)
      pass.cause = [...push, ...pass.cause];
    pass.trace('fetched', revision);
    records.put(key, checkout);
    const path = `gitrepository/${object.metadata.namespace}/${object.metadata.name}/${commit}.tar.gz`;
    const address = `http://source-controller.flux-system.svc.cluster.local./${path}`;
    status.artifact = { ...contents, revision, path, url: address, lastUpdateTime: rfc3339(clock.now()) };
    status.observedIgnore = ignore ?? null;
  }
  const isUnchanged = status.artifact === before;
  // Flux does not clone a commit that it has, so it does not know that commit's subject.
  const stored = `stored artifact for commit '${isUnchanged ? revision : subject}'`;
  if (status.artifact?.digest !== before?.digest) pass.event('Normal', stored, 'NewArtifact');
  else if (pass.condition('FetchFailed')) pass.event('Normal', stored, 'Succeeded');
  if (isUnchanged)
    pass.event(
      'Normal',
      `no changes since last reconciliation: observed revision '${revision}'`,
      'GitOperationSucceeded',
    );
  const message = `stored artifact for revision '${revision}'`;
  pass.clear('FetchFailed');
  pass.mark('ArtifactInStorage', 'True', 'Succeeded', message);
  pass.succeed('Succeeded', message);
  return true;
}
