// models fluxcd/kustomize-controller: KustomizationReconciler
import { rfc3339 } from '../../../base/clock/index.ts';
import { FluxError } from '../../../cluster/git.ts';
import { notSimulatedMessage } from '../../../shared/not-simulated-message.ts';
import { goDurationText } from '../../machinery/go/duration.ts';
import { unlessNotFound } from '../../machinery/status.ts';
import { buildOf } from './build.ts';
import type { FluxController } from './controller.ts';
import { UNSIMULATED_FIELDS } from './crds.ts';
import { entryOf, parseEntry, subjectOf } from './inventory.ts';
import { asFluxError, type Reconciliation } from './reconciliation.ts';
import { isWrite, ResourceManager, type Change } from './resource-manager.ts';
import {
  durationMs,
  gitRepositories,
  kustomizations,
  timeoutOf,
  type GitRepository,
  type Kustomization,
  type Reference,
} from './types.ts';

type Pass = Reconciliation<Kustomization>;

const DEPENDENCY_RETRY_MS = 30_000;
const POLL_MS = { Current: 5_000, NotFound: 2_000 };
const KEPT_HISTORY = 5;

/** The schema does not require a spec. */
const sourceOf = ({ spec, metadata }: Partial<Kustomization>): string =>
  `${spec?.sourceRef.namespace || metadata?.namespace}/${spec?.sourceRef.name}`;

const elapsed = ({ context }: Pass, since: number): string => goDurationText(context.clock.now() - since);

export const kustomizeController: FluxController<Kustomization> = {
  name: 'kustomize-controller',
  type: kustomizations,
  sourceOf,

  async reconcile(pass) {
    const { spec, metadata } = pass.object;
    const { kind, namespace, name } = spec.sourceRef;
    const retryMs = durationMs(spec.retryInterval ?? spec.interval);
    const postpone = (reason: string, message: string, delayMs = DEPENDENCY_RETRY_MS): number => {
      pass.fail(new FluxError(reason, message));
      return delayMs;
    };
    try {
      pass.refuseFields(Object.keys(UNSIMULATED_FIELDS.Kustomization));
      if (kind !== 'GitRepository') throw FluxError.notSimulated({ kind: 'field', what: `a source of kind ${kind}` });
      const source = await pass.context.client
        .get(gitRepositories, namespace || metadata.namespace, name)
        .catch(unlessNotFound);
      if (!source) return postpone('ArtifactFailed', `${kind}.${gitRepositories.group} "${name}" not found`, retryMs);
      const revision = source.status.artifact?.revision;
      if (!revision) return postpone('ArtifactFailed', 'Source artifact not found, retrying in 30s');
      const unmet = await unmetDependency(pass, revision);
      if (unmet) {
        pass.event('Normal', 'Dependencies do not meet ready condition, retrying in 30s', 'DependencyNotReady');
        return postpone('DependencyNotReady', unmet);
      }
      await deliver(pass, source, revision);
      const intervalMs = durationMs(spec.interval);
      pass.event(
        'Normal',
        `Reconciliation finished in ${elapsed(pass, pass.startedAt)}, next run in ${goDurationText(intervalMs)}`,
      );
      return intervalMs;
    } catch (error) {
      const failure = asFluxError(error, 'ReconciliationFailed');
      pass.fail(failure);
      pass.event('Warning', failure.message);
      return retryMs;
    }
  },

  async finalize(pass) {
    const { suspend, prune, deletionPolicy = 'MirrorPrune' } = pass.object.spec;
    if (suspend || deletionPolicy === 'Orphan' || (deletionPolicy === 'MirrorPrune' && !prune)) return;
    const manager = new ResourceManager(pass);
    const changes = await manager.deleteAll((pass.status.inventory?.entries ?? []).map(parseEntry));
    announce(pass, changes);
    if (deletionPolicy !== 'WaitForTermination') return;
    const deleted = changes.filter(isWrite).map(({ reference }) => reference);
    if (await waitUntil('NotFound', pass, manager, deleted))
      pass.event('Warning', 'failed to wait for resources termination');
  },
};

async function unmetDependency({ object, context }: Pass, revision: string): Promise<string | undefined> {
  for (const { name, namespace = object.metadata.namespace, readyExpr } of object.spec.dependsOn ?? []) {
    if (readyExpr) throw FluxError.notSimulated({ kind: 'field', what: 'readyExpr in spec.dependsOn' });
    const dependency = `dependency '${namespace}/${name}'`;
    const other = await context.client.get(kustomizations, namespace, name).catch(unlessNotFound);
    if (!other) return `${dependency} not found: kustomizations.${kustomizations.group} "${name}" not found`;
    const { conditions, observedGeneration, lastAppliedRevision } = other.status;
    const isReady = conditions?.some(({ type, status }) => type === 'Ready' && status === 'True');
    if (!isReady || observedGeneration !== other.metadata.generation) return `${dependency} is not ready`;
    if (sourceOf(other) === sourceOf(object) && lastAppliedRevision !== revision)
      return `${dependency} revision is not up to date`;
  }
  return undefined;
}

/** Builds, applies, prunes and waits. */
async function deliver(pass: Pass, source: GitRepository, revision: string): Promise<void> {
  const { status } = pass;
  pass.mark('Ready', 'Unknown', 'Progressing', 'Reconciliation in progress');
  markProgress(pass, 'Building manifests', revision);
  await pass.save();
  const {
    objects,
    digest,
    warnings = [],
  } = await buildOf(pass, source).catch((error: FluxError) => {
    if (error.reason === 'BuildFailed') status.lastAttemptedRevision = revision;
    throw error;
  });
  status.lastAttemptedRevision = revision;
  for (const warning of warnings) {
    if (revision !== status.lastAppliedRevision) pass.context.report(warning);
    pass.event('Warning', `Revision ${revision}: ${notSimulatedMessage(warning)}`, 'NotSimulated');
  }
  markProgress(pass, 'Detecting drift', revision);
  const manager = new ResourceManager(pass);
  const [last] = status.history ?? [];
  const wasApplied = last?.digest === digest && last.lastReconciledStatus !== 'ReconciliationFailed';
  try {
    if (!wasApplied) pass.trace('applying', revision);
    const changes = await manager.applyAll(objects, () => {
      if (wasApplied) pass.trace('correcting', revision);
    });
    announce(pass, changes.filter(isWrite));
    await pruneStale(pass, manager, changes);
    await checkHealth(pass, manager, changes, revision);
  } catch (error) {
    addHistory(pass, digest, revision, asFluxError(error, 'ReconciliationFailed').reason);
    throw error;
  }
  status.lastAppliedRevision = revision;
  pass.succeed('ReconciliationSucceeded', `Applied revision: ${revision}`);
  addHistory(pass, digest, revision, 'ReconciliationSucceeded');
}

function markProgress(pass: Pass, activity: string, revision: string): string {
  const message = `${activity} for revision ${revision} with a timeout of ${goDurationText(timeoutOf(pass.object))}`;
  pass.mark('Reconciling', 'True', 'Progressing', message);
  return message;
}

function announce(pass: Pass, changes: readonly Change[]): void {
  const lines = changes.map(({ reference, action }) => `${subjectOf(reference)} ${action}`);
  if (lines.length > 0) pass.event('Normal', lines.join('\n'));
}

async function pruneStale(pass: Pass, manager: ResourceManager, changes: readonly Change[]): Promise<void> {
  const entries = changes.map(({ reference }) => entryOf(reference));
  const current = new Set(entries.map(({ id }) => id));
  const stale = pass.status.inventory?.entries.filter(({ id }) => !current.has(id)) ?? [];
  try {
    if (pass.object.spec.prune) announce(pass, await manager.deleteAll(stale.map(parseEntry)));
    pass.status.inventory = { entries };
  } catch (error) {
    pass.status.inventory = { entries: [...entries, ...stale] };
    throw asFluxError(error, 'PruneFailed');
  }
}

async function checkHealth(
  pass: Pass,
  manager: ResourceManager,
  changes: readonly Change[],
  revision: string,
): Promise<void> {
  const { spec, metadata } = pass.object;
  const applied = changes.filter(({ action }) => action !== 'skipped').map(({ reference }) => reference);
  const itself = `Kustomization/${metadata.namespace}/${metadata.name}`;
  const awaited = (spec.wait ? applied : (spec.healthChecks ?? [])).filter((one) => subjectOf(one) !== itself);
  if (awaited.length === 0) return pass.clear('Healthy');
  const wasHealthy = pass.condition('Healthy')?.status === 'True';
  pass.mark('Healthy', 'Unknown', 'Progressing', markProgress(pass, 'Running health checks', revision));
  await pass.save();
  const startedAt = pass.context.clock.now();
  const problem = await waitUntil('Current', pass, manager, awaited);
  if (problem) {
    pass.mark('Healthy', 'False', 'HealthCheckFailed', problem);
    throw new FluxError('HealthCheckFailed', `health check failed after ${elapsed(pass, startedAt)}: ${problem}`);
  }
  const message = `Health check passed in ${elapsed(pass, startedAt)}`;
  if (!wasHealthy || (revision !== pass.status.lastAppliedRevision && changes.some(isWrite)))
    pass.event('Normal', message);
  pass.mark('Healthy', 'True', 'Succeeded', message);
}

/** As with Flux's default settings, a new commit does not cut the wait short. @returns why it gave up */
async function waitUntil(
  wanted: 'Current' | 'NotFound',
  { context, object }: Pass,
  manager: ResourceManager,
  references: readonly Reference[],
): Promise<string | undefined> {
  const { clock, signal } = context;
  const deadline = clock.now() + timeoutOf(object);
  for (;;) {
    const pending: string[] = [];
    const failed: string[] = [];
    for (const reference of references) {
      const health = await manager.health(reference);
      if (health !== wanted)
        (health === 'Failed' ? failed : pending).push(`${subjectOf(reference)} status: '${health}'`);
    }
    if (failed.length > 0) return `failed early due to stalled resources: [${failed.join(', ')}]`;
    if (pending.length === 0) return undefined;
    if (clock.now() >= deadline) return `timeout waiting for: [${pending.join(', ')}]`;
    await clock.sleep(Math.min(POLL_MS[wanted], deadline - clock.now()), signal);
  }
}

function addHistory(pass: Pass, digest: string, revision: string, outcome: string): void {
  const { history = [] } = pass.status;
  const now = rfc3339(pass.context.clock.now());
  const same = history.find((entry) => entry.digest === digest && entry.lastReconciledStatus === outcome);
  const latest = {
    digest,
    firstReconciled: same?.firstReconciled ?? now,
    lastReconciled: now,
    lastReconciledDuration: elapsed(pass, pass.startedAt),
    lastReconciledStatus: outcome,
    totalReconciliations: (same?.totalReconciliations ?? 0) + 1,
    metadata: { revision },
  };
  pass.status.history = [latest, ...history.filter((entry) => entry !== same)].slice(0, KEPT_HISTORY);
}
