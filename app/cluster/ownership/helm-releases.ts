// A Helm release is one thing made of many objects. If somebody else made one of its revisions, all of it is theirs.
import { uidOf, type Known } from './family.ts';
import { unless, type ApiObject, type ObjectApi } from './object-api.ts';

/** Where Helm's storage drivers keep the revisions. */
const STORES = { secrets: 'Secret', configmaps: 'ConfigMap' };

type Marks = Pick<ApiObject['metadata'], 'namespace' | 'labels' | 'annotations'>;

function releaseOf({ namespace, labels = {}, annotations = {} }: Marks): { name?: string; namespace?: string } {
  if (labels['owner'] === 'helm') return { name: labels['name'], namespace };
  return { name: annotations['meta.helm.sh/release-name'], namespace: annotations['meta.helm.sh/release-namespace'] };
}

/** @returns the name of the object's release, if the workspace did not create all of that release's other revisions */
export async function foreignReleaseOf(
  api: ObjectApi,
  metadata: Marks & { readonly uid?: string },
  { created }: Known,
): Promise<string | undefined> {
  const { name, namespace } = releaseOf(metadata);
  if (!name || !namespace) return undefined;
  const query = `?labelSelector=${encodeURIComponent(`owner=helm,name=${name}`)}`;
  for (const [resource, kind] of Object.entries(STORES)) {
    const collection = `/api/v1/namespaces/${encodeURIComponent(namespace)}/${resource}`;
    const revisions = await api
      .list(collection, kind, { metadataOnly: true, query })
      .catch(unless('http-400', 'http-403'));
    if (revisions?.some((one) => uidOf(one) !== metadata.uid && !(uidOf(one) in created))) return name;
  }
  return undefined;
}
