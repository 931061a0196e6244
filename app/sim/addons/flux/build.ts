import { createHash } from 'node:crypto';
import { FluxError, type Checkout } from '../../../cluster/git.ts';
import type { NotSimulated } from '../../../contracts/explain/not-simulated.ts';
import type { KubeObject } from '../../../contracts/k8s/index.ts';
import { asFluxError, type Reconciliation } from './reconciliation.ts';
import { recordKey, REQUESTED_AT, type GitRepository, type Kustomization } from './types.ts';

interface Build {
  /** The commit and the options that it was rendered from. */
  readonly inputs: string;
  readonly objects: readonly KubeObject[];
  readonly digest: string;
  readonly warnings?: readonly NotSimulated[];
  readonly failure?: { readonly reason: string; readonly message: string };
}

/** Kustomize runs once for a commit, outside the simulation. Later passes read its result from the timeline. */
export async function buildOf(
  { object, context }: Reconciliation<Kustomization>,
  source: GitRepository,
): Promise<Build> {
  const { records, askGit } = context;
  const { path, targetNamespace, namePrefix, nameSuffix, patches, images, components } = object.spec;
  const options = { path, targetNamespace, namePrefix, nameSuffix, patches, images, components };
  const checkout = records.get<Checkout>(recordKey('artifact', source));
  const inputs = JSON.stringify([checkout?.commit, checkout?.ignore, options]);
  const key = recordKey('build', object);
  const known = records.get<Build>(key);
  if (known?.inputs === inputs) {
    if (!known.failure) return known;
    // A build may have timed out on a busy computer. Trying at every interval would hold the clock each time.
    const request = object.metadata.annotations?.[REQUESTED_AT];
    const isRequested = request && request !== object.status.lastHandledReconcileAt;
    if (!isRequested) throw new FluxError(known.failure.reason, known.failure.message);
  }
  try {
    const warnings: NotSimulated[] = [];
    const warn = (warning: NotSimulated): void => void warnings.push(warning);
    const objects = checkout && (await askGit((git) => git.render(checkout, { ...options, warn })));
    if (!objects) throw new Error('Source is not ready, artifact not found');
    const nameless = objects.find(({ apiVersion }) => !apiVersion);
    if (nameless)
      throw new FluxError(
        'BuildFailed',
        `failed to decode Kubernetes apiVersion, kind and name from: ${nameless.kind}/${nameless.metadata.name}`,
      );
    const build = {
      inputs,
      objects,
      warnings,
      digest: `sha256:${createHash('sha256').update(JSON.stringify(objects)).digest('hex')}`,
    };
    records.put(key, build);
    return build;
  } catch (error) {
    // Any other error is this computer's, and may be gone at the next try.
    if (error instanceof FluxError) {
      const failure = { reason: error.reason, message: error.message };
      records.put(key, { inputs, objects: [], digest: '', failure } satisfies Build);
    }
    throw asFluxError(error, 'ArtifactFailed');
  }
}
