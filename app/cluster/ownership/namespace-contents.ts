import type { Located, ObjectApi } from './object-api.ts';

interface ResourceList {
  readonly resources: readonly { name: string; kind: string; namespaced: boolean; verbs: readonly string[] }[];
}

/** Every kind that the cluster serves, as the namespace controller finds them. */
export async function contentsOf(api: ObjectApi, namespace: string): Promise<Located[]> {
  const { groups } = await api.send<{ groups: { versions: { groupVersion: string }[] }[] }>('GET', '/apis');
  const prefixes = ['/api/v1', ...groups.flatMap(({ versions }) => versions.map((one) => `/apis/${one.groupVersion}`))];
  const contents = prefixes.map(async (prefix) => {
    const { resources = [] } = (await api.get<ResourceList>(prefix)) ?? {};
    const lists = resources
      .filter(({ name, namespaced, verbs }) => namespaced && !name.includes('/') && verbs.includes('delete'))
      .filter(({ kind }) => kind !== 'Event')
      .map(({ name, kind }) => api.list(`${prefix}/namespaces/${namespace}/${name}`, kind, { metadataOnly: true }));
    return (await Promise.all(lists)).flat();
  });
  const byUid = new Map((await Promise.all(contents)).flat().map((one) => [one.object.metadata.uid, one]));
  return [...byUid.values()];
}
