import type { Deployment, KubeObject, Pod } from '../../../contracts/k8s/index.ts';
import { kindOf, keyName, manifestsOf, parseDocuments } from '../../../manifest/manifest.ts';
import { kindWord } from '../../../shared/kubectl.ts';
import { mirrorNote } from '../../why/causes/static-pods.ts';
import type { Command } from '../command/command.ts';
import { manifestSources } from '../command/manifest-sources.ts';
import { mention, objectNamed, workloadByPodName } from '../command/targets.ts';
import { deletionForStep, safeWayOrDeletion } from '../deletions.ts';
import { listOf } from '../wording.ts';
import type { Advice } from './rule.ts';

/** The errors of a Job whose manifest lacks its generated selector, or has that of another Job. */
export const JOB_SELECTOR = /spec\.selector|spec\.template\.metadata\.labels|controller-uid/;
export const REMOVE_JOB_SELECTOR =
  'The API server generates the selector of a Job. Remove spec.selector from the manifest, and the labels that end in controller-uid or job-name.';

/** Why the API server would refuse to create the file's object after its deletion. */
async function creationRefusal(command: Command, texts: string[], kind: string, name: string): Promise<string> {
  const { around } = command;
  const documents = texts.flatMap(parseDocuments).filter(({ errors }) => errors.length === 0);
  for (const document of documents) {
    const manifest = manifestsOf(document).find(
      (one) => kindOf(one).kind === kind && keyName(one.getIn(['metadata', 'name'], true)) === name,
    );
    if (!manifest) continue;
    const object = manifest.toJS(document) as KubeObject;
    const namespace = object.metadata.namespace ?? command.namespace;
    const refusal = (await around.dryRunCreate(object, namespace)) ?? '';
    // The old object gives up its own ports and addresses.
    const taken = /Invalid value: \W*([\d.]+).*already allocated/.exec(refusal)?.[1];
    const old = around.objects.list(kind, namespace).find(({ metadata }) => metadata.name === name);
    return taken && JSON.stringify(old ?? {}).includes(taken) ? '' : refusal;
  }
  return '';
}

/** How the refused selector, which the error quotes, differs from the stored one. */
function selectorChanges(command: Command, kind: string, name: string): string[] {
  const quoted = /spec\.selector: Invalid value: .*?[mM]atchLabels(?:":|:map\[string\]string)\{(.*?)\}/.exec(
    command.output,
  )?.[1];
  const stored = (objectNamed(command, name, [kind]) as Deployment | undefined)?.spec?.selector?.matchLabels;
  if (quoted === undefined || !stored) return [];
  const before = new Map(Object.entries(stored));
  const after = new Map([...quoted.matchAll(/"([^"]+)":"([^"]*)"/g)].map(([, key = '', value]) => [key, value]));
  return [...new Set([...before.keys(), ...after.keys()])].flatMap((key) => {
    if (!before.has(key)) return `adds the label ${key}`;
    if (!after.has(key)) return `drops the label ${key}`;
    return before.get(key) === after.get(key)
      ? []
      : `changes the label ${key} from ${before.get(key)} to ${after.get(key)}`;
  });
}

function selectorChange(command: Command, kind: string, name: string): string {
  const changes = selectorChanges(command, kind, name);
  return changes.length > 0 ? `This ${listOf(changes)}.` : '';
}

function safeWayFor(command: Command, kind: string, name: string): string {
  if (kind === 'Job') return 'Undo that change, or give the new Job another name.';
  const change = selectorChange(command, kind, name);
  if (!change) return 'Undo that change if you can.';
  const source = command.tool === 'helm' ? 'chart' : command.flag('kustomize') ? 'kustomization' : 'manifest';
  return `${change} Keep the old selector in the ${source}, and put labels that change, such as a version, only on the Pod template.`;
}

export async function immutable(command: Command, kind: string, name: string, firstField: string): Promise<Advice> {
  const pod = command.around.objects.list<Pod>('Pod').find(({ metadata }) => metadata.name === name);
  const mirror = kind === 'Pod' && pod && mirrorNote(pod, command.around.investigate());
  if (mirror) return { explanation: mirror, fix: `lab shell ${pod.spec?.nodeName}` };
  const isJob = kind === 'Job';
  // With a further error, kubectl replace --force would delete the object and then fail to create it.
  const entries = (command.output.match(/^\* .*/gm) ?? []).filter((entry) => !isJob || !JOB_SELECTOR.test(entry));
  if (entries.some((entry) => !/immutable|may not change|cannot change|: Forbidden: /.test(entry))) return undefined;
  const field = isJob && command.output.includes('spec.template: Invalid') ? 'spec.template' : firstField;
  const said =
    kind === 'Pod'
      ? 'The spec of an existing Pod is immutable, except for a few fields such as its images.'
      : `The field ${field} of ${kind} ${name} is immutable.`;
  const owner = kind === 'Pod' ? workloadByPodName(command, name) : undefined;
  if (owner?.kind) {
    const explanation = `${said} Change the Pod template of ${kindWord(owner.kind)} ${owner.metadata.name}, which then replaces its Pods.`;
    return { explanation, fix: `kubectl edit ${mention(command, owner.kind, owner.metadata.name)}` };
  }
  const safeWay = `${said} ${safeWayFor(command, kind, name)}`;
  if (kind.startsWith('PersistentVolume') || command.tool === 'helm') return safeWayOrDeletion(safeWay, kind);
  const copy = /changes has been stored to "(.+)"/.exec(command.output)?.[1];
  const file = command.flag('filename')?.value ?? copy;
  const texts = copy ? [command.around.files.read(copy) ?? ''] : manifestSources(command).map(({ text }) => text);
  const refusal = await creationRefusal(command, texts, kind, name);
  if (refusal) {
    const reason = isJob && JOB_SELECTOR.test(refusal) ? REMOVE_JOB_SELECTOR : `A dry run says: ${refusal}`;
    return `${said} Keep the ${kind} for now, because it could not be created again from this manifest. ${reason}`;
  }
  const isUnread = !texts.some(Boolean);
  if (isJob && isUnread)
    return safeWayOrDeletion(
      safeWay,
      kind,
      'delete the Job and create it again, from a manifest without the generated selector and controller-uid labels',
    );
  // kubectl replace --force would delete every object that the command read.
  const hasOthers =
    texts.flatMap(parseDocuments).flatMap(manifestsOf).length > 1 || command.around.files.isFolder(file ?? '');
  // The learner is working on this object, so the stored one may be the mistake, and the change its correction.
  const advise = (deletion?: string): string =>
    command.around.stepNames.includes(name)
      ? deletionForStep(`${said} ${selectorChange(command, kind, name)}`.trimEnd(), kind, deletion)
      : safeWayOrDeletion(safeWay, kind, deletion);
  if (!file || file === '-' || hasOthers) return advise();
  const explanation = advise(`use kubectl replace --force, which deletes the ${kind} and creates it again`);
  return { explanation, fix: `kubectl replace --force -f ${command.quote(file)}${command.namespaceFlag()}` };
}
