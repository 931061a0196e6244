import { isMap, isNode, type YAMLMap } from 'yaml';
import { closest } from '../../../base/text/similar.ts';
import type { CommandHelp } from '../../../contracts/explain/command-help.ts';
import type { Deployment, KubeObject } from '../../../contracts/k8s/index.ts';
import { findProblemsAtCause } from '../../../manifest/cause.ts';
import { keyName, kindOf, manifestsOf, parseDocuments } from '../../../manifest/manifest.ts';
import { replace, type Command } from '../command/command.ts';
import { helpAt, manifestSources, type ManifestSource } from '../command/manifest-sources.ts';
import { didYouMean, listOf, validName } from '../wording.ts';
import { immutable, JOB_SELECTOR, REMOVE_JOB_SELECTOR } from './immutable.ts';
import { mergedVariable } from './merged-variable.ts';
import { group, type Advice, type Rules } from './rule.ts';

/** The first entry of the API server's list: `spec.ports[0].name: Required value: details`. */
interface FieldError {
  readonly kind: string;
  readonly path: string;
  readonly type: string;
  readonly value: string;
  readonly detail: string;
}

const segmentsOf = (path: string): (string | number)[] =>
  (path.match(/[^.[\]]+/g) ?? []).map((segment) => (/^\d+$/.test(segment) ? Number(segment) : segment));

function labelsAt(manifest: YAMLMap | undefined, ...path: string[]): string {
  const labels = manifest?.getIn(path);
  return isMap(labels) ? labels.items.map(({ key, value }) => `${keyName(key)}=${keyName(value)}`).join(',') : '';
}

/** The selector and the template have a key in common, with different values. */
function hasOtherValue(manifest: YAMLMap): boolean {
  const selector = manifest.getIn(['spec', 'selector', 'matchLabels']);
  return (
    isMap(selector) &&
    selector.items.some(({ key, value }) => {
      const own = manifest.getIn(['spec', 'template', 'metadata', 'labels', keyName(key)], true);
      return own !== undefined && keyName(own) !== keyName(value);
    })
  );
}

const allowedIn = (detail: string): string[] => detail.match(/(?<=(?:values: |, )")[^"]+/g) ?? [];

/** Where the API server's own words leave a beginner guessing. `$value` is the rejected value. The first that fits is used. */
const REMARKS: readonly (readonly [RegExp, string])[] = [
  [
    /^spec\.selector: (Required|.*empty selector)/,
    'The selector is missing. Under spec, add "selector:", inside it "matchLabels:", and inside that the labels of the Pod template.',
  ],
  [/`selector` does not match/, 'The Pod template needs every label of the selector, and it lacks one.'],
  [
    /host: Invalid value.*RFC 1123/,
    'A host is only a lowercase name such as shop.example, with no http://, port or path.',
  ],
  [
    /must specify a volume type/,
    'The volume needs a source that says where its data is, such as hostPath, nfs or csi.',
  ],
  [/not a valid selector operator/, '$value is not an operator. Use In, NotIn, Exists or DoesNotExist.'],
  [
    /must be a valid CIDR/,
    '$value is not a CIDR range. A range ends in a prefix length, such as /24, or /32 for one address.',
  ],
  [/rollingUpdate: Forbidden/, 'The strategy Recreate has no rollingUpdate. Remove that block, or set it to null.'],
  [/valueFrom: .*may not be specified when `value`/, 'A variable has either value or valueFrom. Remove one of them.'],
  [/^data\[tls\.\w+\]: Required/, 'A Secret of type kubernetes.io/tls needs the keys tls.crt and tls.key.'],
  [/apiGroup: Unsupported.*values: ""$/, 'A ServiceAccount is in the core API group. Remove its apiGroup.'],
  [
    /name: Invalid value.*DNS-1035/,
    '"$value" is not a valid name. Start with a letter, and use only lowercase letters, digits and dashes.',
  ],
  [/name: Invalid value.*RFC 1123/, '"$value" is not a valid name. Use only lowercase letters, digits and dashes.'],
  [
    /labels: Invalid value.*(valid label|name part)/,
    '"$value" is not valid in a label. Use only letters, digits, dashes, underscores and dots.',
  ],
  [/restartPolicy: Required/, 'The Pod template of a Job needs restartPolicy: Never or OnFailure.'],
  [
    /volumeMounts.*name: Not found/,
    "The container mounts a volume named $value, but the Pod's volumes have no such name.",
  ],
  [
    /nodePort: .*valid range/,
    'nodePort $value is outside the range in the message. Choose one within it, or leave it out.',
  ],
  [/nodePort: .*already allocated/, 'Another Service already uses nodePort $value. Choose another, or leave it out.'],
  [/nodePort: Forbidden/, 'nodePort needs a Service with type: NodePort or LoadBalancer.'],
  [/^spec\.ports\[\d+\]\.name: Required/, 'When a Service has several ports, each needs a name.'],
  [/requests: .*less than or equal to/, 'The request of $value is above its limit. A request must not exceed it.'],
  [/must specify a handler type/, 'A probe needs one of httpGet, tcpSocket, exec or grpc.'],
  [/schedule: Invalid/, '"$value" is not a cron schedule. A schedule has five fields, such as "*/5 * * * *".'],
  [/resources\[storage\]: Required/, 'The claim must say how much it needs, in spec.resources.requests.storage.'],
  [/apiGroups: Required/, 'Each rule needs apiGroups. For core resources such as Pods, write apiGroups: [""].'],
  [/pathType: Required/, 'Each path needs a pathType: Prefix or Exact.'],
  [/tolerations.*must be empty/, 'A toleration with operator: Exists has no value. Remove it, or use operator: Equal.'],
  [
    /ephemeralContainers.*name: Duplicate/,
    'In kubectl debug, -c names the new container. --target names the one to look at.',
  ],
  [/: Duplicate value/, '$value is used twice. Each must be unique.'],
];

function adviceFor(error: FieldError, output: string, manifest: YAMLMap | undefined): string {
  const { path, type, value, detail } = error;
  if (/ontainers\[(\d)\]\.(image|name): Required[^]*ontainers\[(?!\1)\d\]\.(?!\2)(image|name): Required/.test(output))
    return 'Each dash starts a new list item, so name and image became two containers. Remove the second dash.';
  if (manifest && /^\$\{?\w+\}?$/.test(value))
    return `kubectl does not replace variables such as ${value} in a file. Write the value itself.`;
  const remark = REMARKS.find(([pattern]) => pattern.test(`${path}: ${type}: ${detail}`));
  if (remark) return remark[1].replace('$value', () => value);
  if (type === 'Unsupported value')
    return `In a ${error.kind}, ${segmentsOf(path).at(-1)} must be ${listOf(allowedIn(detail), 'or')}, not ${value}.${didYouMean(closest(value, allowedIn(detail)))}`;
  const reason = detail.replace(/,? \(e\.g\..*/, '').replaceAll('`', '');
  // With a manifest, the line number says where the field is.
  const field = manifest ? path.replace(/.*\.(?=[^.[]+(?:\[.*\])?$)/, '') : path;
  if (type === 'Required value') return `${field} is required, and it is missing or empty${reason && ` (${reason})`}.`;
  const isShort = value.length > 0 && value.length < 40;
  if (/^(must|may|cannot) /.test(reason)) return `${field} ${isShort ? `is ${value}, but it ` : ''}${reason}.`;
  return `${isShort ? `${field} cannot be ${value}` : `The API server rejects ${field}`}${reason && `: ${reason}`}.`;
}

/** The offset of as much of the path as the manifest has. */
function offsetOf(manifest: YAMLMap.Parsed, path: string): number {
  const segments = segmentsOf(path);
  const nodes = segments.map((_, index): unknown => manifest.getIn(segments.slice(0, index + 1), true));
  const last = nodes.findLastIndex(isNode);
  const node = nodes[last];
  if (!isNode(node)) return manifest.range[0];
  // A map starts at its first field, which is not the one in question. Its own key is a truer place.
  const parent = last > 0 ? nodes[last - 1] : manifest;
  const key = isMap(node) && isMap(parent) ? parent.items.find(({ value }) => value === node)?.key : undefined;
  return (isNode(key) ? key : node).range?.[0] ?? manifest.range[0];
}

/** The API server always blames the template. Which side to change depends on whether the object exists. */
function selectorMismatch(command: Command, source: ManifestSource, manifest: YAMLMap.Parsed): CommandHelp {
  const { kind } = kindOf(manifest);
  const name = keyName(manifest.getIn(['metadata', 'name'], true));
  const namespace = keyName(manifest.getIn(['metadata', 'namespace'], true)) || command.namespace;
  const stored = command.around.objects.list(kind, namespace).find(({ metadata }) => metadata.name === name);
  const wanted = labelsAt(manifest, 'spec', 'selector', 'matchLabels') || 'other labels';
  const given = labelsAt(manifest, 'spec', 'template', 'metadata', 'labels') || 'no labels';
  const said = `The selector asks for ${wanted}, but the Pod template has ${given}.`;
  const at = (path: string, advice: string): CommandHelp =>
    helpAt(command, source, offsetOf(manifest, path), `${said} ${advice}`);
  const fixed = Object.entries((stored as Deployment | undefined)?.spec?.selector?.matchLabels ?? {}).map((pair) =>
    pair.join('='),
  );
  if (fixed.length > 0)
    return at(
      command.output.includes('immutable') ? 'spec.selector.matchLabels' : 'spec.template.metadata.labels',
      `The selector of an existing ${kind} is immutable, so keep ${fixed.join(',')} in both. The template may have more labels.`,
    );
  return at(
    hasOtherValue(manifest) ? 'spec.selector.matchLabels' : 'spec.template.metadata.labels',
    'Each label of the selector must be in the template too, which may have more.',
  );
}

/** For a value that was typed in the command. */
function correctedCommand(command: Command, { path, type, value, detail }: FieldError): string | undefined {
  const isName = path === 'metadata.name' && !detail.includes('1035');
  const meant =
    type === 'Unsupported value' ? closest(value, allowedIn(detail)) : isName ? validName(value) : undefined;
  const flag = command.flags.find((one) => one.value === value);
  const word = command.args.find(({ text }) => text === value);
  const edit = meant && (flag ? command.setValue(flag, meant) : word && replace(word, meant));
  return edit ? command.edited(edit) : undefined;
}

function invalidObject(command: Command, kind: string, name: string, path: string, type: string, rest = ''): Advice {
  const hasValue = !/^(Required|Forbidden|Too long)/.test(type);
  const [, quoted, plain, detail = ''] = hasValue ? /^(?:"(.*?)"|(.*?))(?:: (.*))?$/.exec(rest)! : ['', '', '', rest];
  const error = { kind, path, type, value: quoted ?? plain ?? '', detail };
  // The validator knows the Pod's containers.
  if (path.endsWith('targetContainerName')) return undefined;
  const isGenerated = !manifestSources(command).some(({ text }) => /manualSelector"?: *true/.test(text));
  const isUpdate = command.output.includes('field is immutable');
  if (kind === 'Job' && isUpdate && JOB_SELECTOR.test(path)) return otherJobError(command, name);
  if (kind === 'Job' && isGenerated && JOB_SELECTOR.test(path) && /controller-uid|auto-generated/.test(command.output))
    return REMOVE_JOB_SELECTOR;
  for (const source of manifestSources(command)) {
    const manifest = parseDocuments(source.text)
      .flatMap(manifestsOf)
      .find((one) => kindOf(one).kind === kind && keyName(one.getIn(['metadata', 'name'], true)) === name);
    if (!manifest) continue;
    if (detail.includes('`selector` does not match')) return selectorMismatch(command, source, manifest);
    const isMerged = command.verb === 'apply' && path.endsWith('.valueFrom');
    const merged = isMerged && mergedVariable(command, manifest.toJSON() as KubeObject);
    if (merged) return merged;
    return helpAt(command, source, offsetOf(manifest, path), adviceFor(error, command.output, manifest));
  }
  return { explanation: adviceFor(error, command.output, undefined), fix: correctedCommand(command, error) };
}

const FIELD_ERROR = String.raw`([\w.[\]/-]+): (Required value|Invalid value|Unsupported value|Duplicate value|Not found|Forbidden|Too long|Too many)(?:: (.*))?`;

/** When a Job is replaced, the errors about its generated selector come first, and hide the one to correct. */
function otherJobError(command: Command, name: string): Advice {
  const errors = [...command.output.matchAll(new RegExp(String.raw`^\* ${FIELD_ERROR}`, 'gm'))];
  const [, path, type, rest] = errors.find(([line]) => !JOB_SELECTOR.test(line) && !line.includes('immutable')) ?? [];
  return path && type ? invalidObject(command, 'Job', name, path, type, rest) : undefined;
}

const NOT_SAVED = 'The edit was rejected, so nothing changed.';

/** kubectl edit prints no reason. It writes the reason at the top of a copy of the edited text. */
async function rejectedEdit(command: Command, copy: string): Promise<Advice> {
  const text = command.around.files.read(copy) ?? '';
  const problem = (await findProblemsAtCause(text, command.around.schemas)).find(
    ({ severity }) => severity === 'error',
  );
  const typed = problem && text.split('\n')[text.slice(0, problem.from).split('\n').length - 1]?.trim().slice(0, 60);
  if (problem) return { explanation: `${NOT_SAVED} At "${typed}": ${problem.message}`, topic: 'yaml-errors' };
  const [, type, name = '', path, ...error] =
    new RegExp(String.raw`^# (\S+) "(.+)" was not valid:\n# \* ${FIELD_ERROR}`, 'm').exec(text) ?? [];
  const kind = command.kindOf(type)?.kind ?? 'object';
  if (!path)
    return {
      explanation: `${NOT_SAVED} The comment at the top of the saved copy says why.`,
      fix: `head ${command.quote(copy)}`,
    };
  const isImmutable = /immutable|may not change/.test(error[1] ?? '');
  const help =
    (isImmutable
      ? await immutable(command, kind, name, path)
      : invalidObject(command, kind, name, path, error[0]!, error[1])) || '';
  return typeof help === 'string'
    ? `${NOT_SAVED} ${help}`
    : { ...help, explanation: `${NOT_SAVED} ${help.explanation}` };
}

/** The API server read the object, and refused one of its values. */
export const INVALID_OBJECT: Rules = group(
  { program: 'tool', topic: 'invalid-value' },
  {
    'edited-identity': {
      when: /At least one of apiVersion, kind and name was changed/,
      say: `${NOT_SAVED} An object keeps its apiVersion, kind and name. For another name, create a new object.`,
    },
    'rejected-edit': {
      when: /changes has been stored to "(.+)"[^]*no valid changes were saved/,
      mayBeIntended: true,
      say: rejectedEdit,
    },
    'invalid-object': {
      when: new RegExp(String.raw`(\w+)(?:\.[\w.]+)? "([^"]*)" is invalid:\s+(?:\* |\[)?${FIELD_ERROR}`),
      say: invalidObject,
    },
  },
);
