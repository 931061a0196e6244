import { readManifestFile } from '../../../base/yaml/read-manifest-file.ts';
import type { KubeObject } from '../../../contracts/k8s/index.ts';
import type { Command } from '../command/command.ts';
import { manifestSources } from '../command/manifest-sources.ts';
import { group, type Advice, type Rules } from './rule.ts';

/** A name whose later line reports a write. An identical copy is `unchanged`. */
const REPEATED =
  /^(\S+)\/(\S+) (?:created|configured|unchanged|serverside-applied)$(?=[^]*^\1\/\2 (?:configured|serverside-applied)$)/m;

/** The output does not tell two namespaces or two commands apart. kubectl reads or writes once for each definition. */
function isRecordedTwice(command: Command, type: string, name: string): boolean {
  const requests = command.around.record.toApi
    .map(({ request }) => request)
    .filter(({ object }) => object?.name === name && object.resource === command.kindOf(type)?.resource)
    .filter(({ client }) => client?.command === command.name);
  const own = requests.filter(({ client }) => client?.session === requests.at(-1)?.client?.session);
  const visits = own.map(({ object, detail }) => `${object?.namespace} ${!!detail?.['read']}`);
  return new Set(visits).size < visits.length;
}

function objectsIn(text: string): Partial<KubeObject>[] {
  try {
    return readManifestFile(text) as Partial<KubeObject>[];
  } catch {
    return [];
  }
}

function appliedTwice(command: Command, type: string, name: string): Advice {
  if (command.verb !== 'apply') return undefined;
  const copies = manifestSources(command).flatMap(({ file = 'the manifest', text }) =>
    objectsIn(text)
      .filter(({ kind, metadata }) => metadata?.name === name && String(kind).toLowerCase() === type.split('.')[0])
      .map((object) => ({ file, object, namespace: object.metadata?.namespace ?? command.namespace })),
  );
  const lines = command.output.split('\n').filter((line) => line.startsWith(`${type}/${name} `));
  const isInFiles = copies.length === lines.length && new Set(copies.map(({ namespace }) => namespace)).size === 1;
  const start = `kubectl applied ${type}/${name} ${lines.length === 2 ? 'twice' : 'several times'}`;
  if (!isInFiles)
    return isRecordedTwice(command, type, name) && `${start}, and the last definition wins. Keep only one of them.`;
  if (new Set(copies.map(({ object }) => JSON.stringify(object))).size === 1) return undefined;
  const files = [...new Set(copies.map(({ file }) => file))];
  if (files.length === 1) return `${start}, because ${files[0]} repeats it. The last definition wins. Keep only one.`;
  return `${start}, from ${new Intl.ListFormat('en-GB').format(files)}. ${copies.at(-1)!.file} came last, so it wins. Keep only one definition.`;
}

/** The command succeeds, and a forgotten copy silently undoes an edit. */
export const APPLIED_TWICE: Rules = group(
  { program: 'kubectl', explainsSuccess: true },
  { 'applied-twice': { when: REPEATED, say: appliedTwice } },
);
