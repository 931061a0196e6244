import { isMap, isNode, type YAMLMap } from 'yaml';
import type { CommandHelp } from '../../../contracts/explain/command-help.ts';
import type { Deployment } from '../../../contracts/k8s/index.ts';
import { keyName, kindOf, manifestsOf, parseDocuments } from '../../../manifest/manifest.ts';
import { replace, replaceValue, type Failure, type Rule } from '../failure.ts';
import { helpAt, manifestSources, type ManifestSource } from '../manifest-sources.ts';
import { closest } from '../../../base/text/similar.ts';
import { didYouMean, listOf, validName } from '../wording.ts';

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

/** Where the API server's own words leave a beginner guessing. The first that fits is used. */
const ADVICE: readonly (readonly [RegExp, (error: FieldError) => string])[] = [
  [
    /^spec\.selector: Required/,
    ({ kind }) =>
      `A ${kind} needs a selector. Under spec, add "selector:", inside it "matchLabels:", and inside that the labels of the Pod template.`,
  ],
  [/`selector` does not match/, () => 'The Pod template needs every label of the selector, and it lacks one.'],
  [
    /empty selector is invalid/,
    () => 'The selector is empty. Put the labels of the Pod template under its matchLabels.',
  ],
  [
    /host: Invalid value.*RFC 1123/,
    () => 'A host is only a lowercase name such as shop.example, with no http://, port or path.',
  ],
  [
    /: Required value.*must specify a volume type/,
    () => 'The volume needs a source that says where its data is, such as hostPath, nfs or csi.',
  ],
  [
    /not a valid selector operator/,
    ({ value }) => `${value} is not an operator. Use In, NotIn, Exists or DoesNotExist.`,
  ],
  [
    /must be a valid CIDR/,
    ({ value }) =>
      `${value} is not a CIDR range. A range ends in a prefix length, such as /24, or /32 for one address.`,
  ],
  [
    /rollingUpdate: Forbidden/,
    () =>
      'The strategy Recreate has no rollingUpdate. Remove that block; if the object has it already, set it to null.',
  ],
  [
    /valueFrom: .*may not be specified when `value`/,
    () => 'A variable has either value or valueFrom. Remove one of them.',
  ],
  [/^data\[tls\.\w+\]: Required/, () => 'A Secret of type kubernetes.io/tls needs the keys tls.crt and tls.key.'],
  [/apiGroup: Unsupported.*values: ""$/, () => 'A ServiceAccount is in the core API group. Remove its apiGroup.'],
  [
    /name: Invalid value.*(RFC 1123|DNS-1035)/,
    ({ value, detail }) =>
      `"${value}" is not a valid name. Use only lowercase letters, digits and dashes${detail.includes('1035') ? ', and start with a letter' : `, as in ${validName(value)}`}.`,
  ],
  [
    /labels: Invalid value.*valid label/,
    ({ value }) =>
      `"${value}" is not a valid label value. Use only letters, digits, dashes, underscores and dots, with no spaces.`,
  ],
  [/restartPolicy: Required/, ({ kind }) => `The Pod template of a ${kind} needs restartPolicy: Never or OnFailure.`],
  [
    /volumeMounts.*name: Not found/,
    ({ value }) =>
      `The container mounts a volume named ${value}, but the Pod's volumes have no such name. The two names must match.`,
  ],
  [
    /nodePort: .*valid range/,
    ({ value, detail }) =>
      `nodePort ${value} is outside the range ${/\d+-\d+/.exec(detail)?.[0]}. Choose one within it, or leave nodePort out.`,
  ],
  [
    /nodePort: .*already allocated/,
    ({ value }) => `Another Service already uses nodePort ${value}. Choose another, or leave nodePort out.`,
  ],
  [/nodePort: Forbidden/, () => 'nodePort needs a Service with type: NodePort or LoadBalancer.'],
  [/^spec\.ports\[\d+\]\.name: Required/, () => 'When a Service has several ports, each needs a name.'],
  [
    /requests: .*less than or equal to/,
    ({ value, detail }) =>
      `The request of ${value} is above the ${/\S+ limit.*/.exec(detail)?.[0]}. A request must not exceed its limit.`,
  ],
  [
    /must specify a handler type/,
    ({ path }) => `${segmentsOf(path).at(-1)} needs one of httpGet, tcpSocket, exec or grpc.`,
  ],
  [
    /schedule: Invalid/,
    ({ value }) =>
      `"${value}" is not a cron schedule. A schedule has five fields, such as "*/5 * * * *" for every five minutes.`,
  ],
  [/resources\[storage\]: Required/, () => 'The claim must say how much it needs, in spec.resources.requests.storage.'],
  [/apiGroups: Required/, () => 'Each rule needs apiGroups. For core resources such as Pods, write apiGroups: [""].'],
  [/pathType: Required/, () => 'Each path needs a pathType: Prefix or Exact.'],
  [
    /tolerations.*must be empty/,
    () => 'A toleration with operator: Exists has no value. Remove the value, or use operator: Equal.',
  ],
  [/: Duplicate value/, ({ path, value }) => `${path} repeats ${value}. Each must be unique.`],
  [
    /: Unsupported value/,
    ({ path, value, detail, kind }) =>
      `In a ${kind}, ${segmentsOf(path).at(-1)} must be ${listOf(allowedIn(detail), 'or')}, not ${value}.${didYouMean(closest(value, allowedIn(detail)))}`,
  ],
];

function adviceFor(error: FieldError, output: string, manifest: YAMLMap | undefined): string {
  const { path, type, value, detail } = error;
  if (/ontainers\[(\d)\]\.(image|name): Required[^]*ontainers\[(?!\1)\d\]\.(?!\2)(image|name): Required/.test(output))
    return 'Each dash starts a new list item, so name and image became two containers. Remove the second dash.';
  if (manifest && /^\$\{?\w+\}?$/.test(value))
    return `kubectl does not replace variables such as ${value} in a file. Write the value itself.`;
  const specific = ADVICE.find(([pattern]) => pattern.test(`${path}: ${type}: ${detail}`));
  if (specific) return specific[1](error);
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
function selectorMismatch(failure: Failure, source: ManifestSource, manifest: YAMLMap.Parsed): CommandHelp {
  const { kind } = kindOf(manifest);
  const name = keyName(manifest.getIn(['metadata', 'name'], true));
  const namespace = keyName(manifest.getIn(['metadata', 'namespace'], true)) || failure.namespace;
  const stored = failure.around.objects.list(kind, namespace).find(({ metadata }) => metadata.name === name);
  const wanted = labelsAt(manifest, 'spec', 'selector', 'matchLabels') || 'other labels';
  const given = labelsAt(manifest, 'spec', 'template', 'metadata', 'labels') || 'no labels';
  const said = `The selector asks for ${wanted}, but the Pod template has ${given}.`;
  const at = (path: string, advice: string): CommandHelp =>
    helpAt(failure, source, offsetOf(manifest, path), `${said} ${advice}`);
  const fixed = Object.entries((stored as Deployment | undefined)?.spec?.selector?.matchLabels ?? {}).map((pair) =>
    pair.join('='),
  );
  if (fixed.length > 0)
    return at(
      failure.output.includes('immutable') ? 'spec.selector.matchLabels' : 'spec.template.metadata.labels',
      `The selector of an existing ${kind} is immutable, so keep ${fixed.join(',')} in both. The template may have more labels.`,
    );
  return at(
    hasOtherValue(manifest) ? 'spec.selector.matchLabels' : 'spec.template.metadata.labels',
    'Each label of the selector must be in the template too, which may have more.',
  );
}

/** For a value that was typed in the command. */
function correctedCommand(failure: Failure, { path, type, value, detail }: FieldError): string | undefined {
  const isName = path === 'metadata.name' && !detail.includes('1035');
  const meant =
    type === 'Unsupported value' ? closest(value, allowedIn(detail)) : isName ? validName(value) : undefined;
  const flag = failure.call.flags.find((one) => one.value === value);
  const word = failure.call.args.find(({ text }) => text === value);
  const edit = meant && (flag ? replaceValue(flag, meant) : word && replace(word, meant));
  return edit ? failure.edited(edit) : undefined;
}

export const invalidObject: Rule[] = [
  {
    when: /(\w+)(?:\.[\w.]+)? "([^"]*)" is invalid:\s+(?:\* |\[)?([\w.[\]/-]+): (Required value|Invalid value|Unsupported value|Duplicate value|Not found|Forbidden|Too long|Too many)(?:: (.*))?/,
    topic: 'invalid-value',
    explain(failure, kind, name, path, type, rest) {
      if (!failure.call.tool) return undefined;
      const hasValue = !/^(Required|Forbidden|Too long)/.test(type);
      const [, quoted, plain, detail = ''] = (hasValue && /^(?:"(.*?)"|(.*?))(?:: (.*))?$/.exec(rest)) || [
        '',
        '',
        '',
        rest,
      ];
      const error = { kind, path, type, value: quoted ?? plain ?? '', detail };
      for (const source of manifestSources(failure)) {
        const manifest = parseDocuments(source.text)
          .flatMap(manifestsOf)
          .find((one) => kindOf(one).kind === kind && keyName(one.getIn(['metadata', 'name'], true)) === name);
        if (!manifest) continue;
        if (detail.includes('`selector` does not match')) return selectorMismatch(failure, source, manifest);
        return helpAt(failure, source, offsetOf(manifest, path), adviceFor(error, failure.output, manifest));
      }
      return { explanation: adviceFor(error, failure.output, undefined), fix: correctedCommand(failure, error) };
    },
  },
];
