import { OrreryError } from '../../base/errors/index.ts';
import type { KubeClient } from '../../cluster/cluster.ts';
import { discoverResources } from '../../cluster/kube-client/discovery.ts';
import type { ApiSchema, KindName, KindSchema } from '../../contracts/ipc/schemas.ts';

type Definitions = Readonly<Record<string, ApiSchema>>;

const TIMEOUT_MS = 15_000;
const apiVersionOf = (group: string | undefined, version: string): string => (group ? `${group}/${version}` : version);

/** The kinds that a cluster serves and their OpenAPI v3 schemas, CRDs included. */
export class ClusterSchemas {
  readonly #client: () => KubeClient;
  /** By API version. The URL holds a hash of the content. */
  readonly #documents = new Map<string, { url: string; definitions: Definitions }>();

  constructor(client: () => KubeClient) {
    this.#client = client;
  }

  async kinds(): Promise<KindName[]> {
    return (await discoverResources(this.#client())).map(({ apiVersion, kind }) => ({ apiVersion, kind }));
  }

  async schemaOf({ apiVersion, kind }: KindName): Promise<KindSchema | undefined> {
    const all = await this.#definitionsOf(apiVersion);
    const root = Object.values(all).find((schema) =>
      schema['x-kubernetes-group-version-kind']?.some(
        (gvk) => gvk.kind === kind && apiVersionOf(gvk.group, gvk.version) === apiVersion,
      ),
    );
    return root && { root, definitions: referencedBy(root, all) };
  }

  async #definitionsOf(apiVersion: string): Promise<Definitions> {
    const index = await this.#get<{ paths: Record<string, { serverRelativeURL: string }> }>('/openapi/v3');
    const url = index.paths[`${apiVersion.includes('/') ? 'apis' : 'api'}/${apiVersion}`]?.serverRelativeURL;
    if (!url) return {};
    const cached = this.#documents.get(apiVersion);
    if (cached?.url === url) return cached.definitions;
    const definitions = (await this.#get<{ components?: { schemas?: Definitions } }>(url)).components?.schemas ?? {};
    this.#documents.set(apiVersion, { url, definitions });
    return definitions;
  }

  async #get<T>(path: string): Promise<T> {
    const { code, body } = await this.#client().raw('GET', path, {
      headers: { accept: 'application/json' },
      signal: AbortSignal.timeout(TIMEOUT_MS),
    });
    if (code !== 200) throw new OrreryError('no-schema', `The API server answered ${path} with HTTP ${code}.`);
    return JSON.parse(body) as T;
  }
}

function referencedBy(root: ApiSchema, all: Definitions): Definitions {
  const found: Record<string, ApiSchema> = {};
  const queue = [root];
  for (const { $ref, allOf = [], properties = {}, items, additionalProperties } of queue) {
    const target = $ref && !found[$ref] ? all[$ref.slice($ref.lastIndexOf('/') + 1)] : undefined;
    if ($ref && target) found[$ref] = target;
    const children = [target, items, additionalProperties, ...allOf, ...Object.values(properties)];
    queue.push(...children.filter((child) => typeof child === 'object'));
  }
  return found;
}
