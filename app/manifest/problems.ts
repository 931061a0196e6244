import { diffChars } from 'diff';
import { isAlias, isMap, isScalar, isSeq, type ParsedNode, type YAMLError, type YAMLMap } from 'yaml';
import { keyName, kindOf, manifestsOf, parseDocuments, schemaFor } from './manifest.ts';
import type { Schema, SchemaSource } from './schema.ts';

export interface Problem {
  readonly from: number;
  readonly to: number;
  readonly severity: 'error' | 'warning';
  readonly message: string;
  /** Set when the problem is an unknown kind, a field's value or a list item without its dash. */
  readonly subject?: 'kind' | 'value' | 'item';
  /** The name of an unknown field, when the message has no advice on it. */
  readonly unplacedField?: string;
  /** kubectl accepts such a file, and uses the last value. */
  readonly isRepeatedKey?: boolean;
  /** The field that an unknown one misspells. */
  readonly meant?: string | undefined;
  /** The name of a required field that is left out. */
  readonly missingField?: string;
}

const TYPE_WORDS: Readonly<Record<string, string>> = { array: 'a list', object: 'a map', integer: 'an integer' };
const CHECK_INDENTATION = 'Check the indentation here and on the next line, and that each key ends in ": ".';
const CHECK_NEIGHBOURS =
  'YAML cannot continue here. Check the indentation and the ends of this line and the one above.';
const SYNTAX_MESSAGES: Partial<Record<YAMLError['code'], string>> = {
  TAB_AS_INDENT: 'YAML does not allow tabs for indentation. Use spaces.',
  BLOCK_AS_IMPLICIT_KEY: CHECK_INDENTATION,
  MULTILINE_IMPLICIT_KEY: CHECK_INDENTATION,
  BAD_INDENT: 'This line, or one above it, has the wrong indentation. Fields of one object start in the same column.',
  DUPLICATE_KEY: 'This key appears twice. Remove one, or separate two objects with a line of ---.',
};
/** Files for tools, which no API server serves: kustomization, kubeconfig, kubeadm, kind, audit policy. */
const TOOL_CONFIG = /(config|kubeadm|audit)\.k8s\.io\/|^kind\.x-k8s\.io\/|^v1 Config$/;

const inWords = (type: string): string => TYPE_WORDS[type] ?? `a ${type}`;

/** A field that is indented under one that has its value already. `rest` starts at the line of the error. */
function deeperField(rest: string): string | undefined {
  const [, lead = '', upper, indent = '', lower] =
    /^( *(?:- +)?)([\w./-]+): +[^\s#].*\r?\n\s*?^( +)([\w./-]+):\s/my.exec(rest) ?? [];
  if (!upper || indent.length <= lead.length) return undefined;
  const mayLackDash = !lead.includes('-') && indent.length === lead.length + 2;
  const orDash = mayLackDash ? `, or put "- " before "${upper}" if it starts a list item` : '';
  return `"${lower}" is indented more than "${upper}", which has a value already. Line them up${orDash}.`;
}

/** The line at the offset, if it is a list item that lost its dash and cannot be a field that lost its colon. */
function itemWithoutDash(text: string, offset: number): Problem | undefined {
  const start = text.lastIndexOf('\n', offset - 1) + 1;
  const [, indent = '', item = ''] = /^( *)(.*)/.exec(text.slice(start))!;
  if (!/^[\w"'/$.-]/.test(item) || /^-+( |$)|^---|:( |$)|^-?[\w./]+:/.test(item)) return undefined;
  const above = text.slice(0, start).trimEnd().split('\n').at(-1)!;
  const isFirst = /^([ -]*)(?:args|command):$/.exec(above)?.[1]?.length === indent.length;
  const isNext = above.startsWith(`${indent}- `) && !/:( |$)/.test(above) && !/^[A-Za-z]+([ =;]|$)/.test(item);
  if (!isFirst && !isNext) return undefined;
  const from = start + indent.length;
  const message = 'Put "- " (a dash and a space) before this list item.';
  return { from, to: from + item.length, severity: 'error', message, subject: 'item' };
}

function syntaxMessage({ code, message }: YAMLError, text: string, from: number, to: number): string {
  const markedText = text.slice(from, to);
  const lacksSpace = code === 'MULTILINE_IMPLICIT_KEY' && /^[\w./-]+:\S/.test(markedText);
  if (lacksSpace || message.startsWith('Implicit map keys'))
    return 'Expected "key: value", with a space after the colon.';
  if (/^Missing , /.test(message)) return 'A comma is missing between two items.';
  if (/^Sequence item without|^Unexpected scalar/.test(message)) return CHECK_NEIGHBOURS;
  if (code === 'DUPLICATE_KEY' && text[from - 1] === ' ') return 'This key appears twice. Remove one of the two.';
  const closer = /^Flow .* end with a (.)$/.exec(message)?.[1];
  if (closer) return `A closing ${closer} is missing, or this line is not indented enough.`;
  const deeper =
    code === 'BLOCK_AS_IMPLICIT_KEY' ? deeperField(text.slice(text.lastIndexOf('\n', from) + 1)) : undefined;
  return deeper ?? SYNTAX_MESSAGES[code] ?? message;
}

function problemAt({ range }: ParsedNode, message: string, severity: Problem['severity'] = 'error'): Problem {
  return { from: range[0], to: range[1], severity, message };
}

/** Syntax errors, and what the cluster's schemas reject. The API server checks more than that. */
export async function findProblems(text: string, source: SchemaSource): Promise<Problem[]> {
  const problems: Problem[] = [];
  for (const document of parseDocuments(text)) {
    // Later syntax errors mostly follow from the first.
    const [error] = document.errors;
    if (error) {
      const [from = 0, to = 0] = error.pos.map((offset) => Math.min(offset, text.length));
      problems.push(
        itemWithoutDash(text, from) ?? {
          from,
          to,
          severity: 'error',
          message: syntaxMessage(error, text, from, to),
          isRepeatedKey: error.code === 'DUPLICATE_KEY',
        },
      );
      continue;
    }
    for (const manifest of manifestsOf(document)) problems.push(...(await checkManifest(manifest, source)));
  }
  return problems;
}

async function checkManifest(manifest: YAMLMap.Parsed, source: SchemaSource): Promise<Problem[]> {
  const { apiVersion, kind } = kindOf(manifest);
  const fieldOf = (name: string) => manifest.items.find(({ key }) => keyName(key) === name);
  const kindNode = fieldOf('kind')?.value;
  if (!apiVersion || !kind || !kindNode) {
    // Without metadata it is some other YAML file, such as a chart's values.
    const present = manifest.has('metadata') && (fieldOf('kind') ?? fieldOf('apiVersion'));
    if (!present) return [];
    const missing = kind ? 'apiVersion' : 'kind';
    const misspelled = manifest.items.find(({ key }) => keyName(key) !== missing && suggest(keyName(key), [missing]));
    if (misspelled)
      return [problemAt(misspelled.key, `Unknown field "${keyName(misspelled.key)}". Did you mean "${missing}"?`)];
    return [problemAt(present.key, `Missing required field "${missing}".`)];
  }
  const schema = await schemaFor(manifest, source);
  if (schema) return checkValue(manifest, schema, kindNode);
  const kinds = await source.kinds();
  const versions = kinds?.filter((served) => served.kind === kind).map((served) => served.apiVersion) ?? [];
  if (!kinds || versions.includes(apiVersion) || TOOL_CONFIG.test(`${apiVersion} ${kind}`)) return [];
  const similar = suggest(
    kind,
    kinds.map((served) => served.kind),
  );
  const isAscii = /^[ -~]*$/.test(kind);
  const unknown = isAscii
    ? similar || ' A custom resource needs its CRD first.'
    : ` A kind has only ASCII letters and digits, and this one has others.${similar}`;
  const meant = versionMeant(apiVersion, versions);
  const namesake = ` The ${kind} in ${versions[0]} belongs to another API group. A custom resource needs its CRD first.`;
  const otherwise = versions[0] ? namesake : unknown;
  const advice = meant ? ` Use "apiVersion: ${meant}".` : otherwise;
  const message = `This cluster has no kind ${kind} in ${apiVersion}.${advice}`;
  const wrong = (versions[0] && fieldOf('apiVersion')?.value) || kindNode;
  return [{ ...problemAt(wrong, message, 'warning'), subject: 'kind' }];
}

/** Of the served versions of a kind. None if the typed API group is another project's, as with Knative's Service. */
function versionMeant(typed: string, served: readonly string[]): string | undefined {
  const groupOf = (apiVersion: string): string => apiVersion.split('/')[0]!;
  const domainOf = (apiVersion: string): string => groupOf(apiVersion).split('.').slice(-2).join('.');
  const isCustom = /\.[a-z]+\//.test(typed) && !/\b(k8s?|kubernetes)\b/.test(typed);
  return (
    served.find((one) => groupOf(one) === groupOf(typed)) ??
    served.find((one) => !isCustom || domainOf(one) === domainOf(typed) || suggest(domainOf(typed), [domainOf(one)]))
  );
}

function contentOf({ fieldNames }: Schema): string {
  if (fieldNames.includes('matchLabels')) return '"matchLabels:" and the labels';
  return fieldNames.length > 0 ? 'its fields' : 'each "key: value"';
}

/** @param label where to report a problem with a whole map or list */
function checkValue(
  node: ParsedNode | null,
  schema: Schema | undefined,
  label: ParsedNode,
  parent?: Schema,
): Problem[] {
  const actual = node && typeOf(node);
  if (!node || !schema || !actual) return [];
  const { types } = schema;
  const fits = types.length === 0 || types.includes(actual) || (actual === 'integer' && types.includes('number'));
  if (!fits) {
    let message = `Expected ${types.map(inWords).join(' or ')}, found ${inWords(actual)}.`;
    if (types.includes('array')) message += ' Start each item with "- ".';
    if (types.includes('string') && isScalar(node)) message += ` Put it in quotes: "${node.source}".`;
    const [needed] = schema.spec.required ?? [];
    if (types.join() === 'object' && actual === 'array')
      message +=
        isSeq(node) && node.flow ? ` Put ${contentOf(schema)} on the next lines, indented.` : ' Remove the dashes.';
    else if (types.join() === 'object' && needed) message += ` It needs the field "${needed}".`;
    else if (types.join() === 'object' && isScalar(node))
      message += ` Put ${contentOf(schema)} on the next lines, indented.`;
    if (types.join() === 'string' && isMap(node) && !node.flow && node.items[0]?.key === label)
      message += ' YAML reads ": " as a key and its value. Write the item without it, or put it in quotes.';
    if (types.join() === 'integer' && actual === 'string') message += ' Write only the number, with no quotes or unit.';
    return [{ ...problemAt(isScalar(node) ? node : label, message), subject: 'value' }];
  }
  if (isMap(node)) return checkFields(node, schema, label, parent);
  if (isSeq(node))
    return node.items.flatMap((item) =>
      checkValue(item, schema.items, (isMap(item) && item.items[0]?.key) || label, parent),
    );
  if (!isScalar(node)) return [];
  const { value } = node;
  const { enum: allowed, minimum = -Infinity, maximum = Infinity } = schema.spec;
  if (allowed && value !== '' && !allowed.includes(value))
    return [{ ...problemAt(node, `Must be one of: ${allowed.join(', ')}.`), subject: 'value' }];
  if (typeof value === 'number' && value < minimum) return [problemAt(node, `Must be at least ${minimum}.`)];
  if (typeof value === 'number' && value > maximum) return [problemAt(node, `Must be at most ${maximum}.`)];
  return [];
}

function checkFields(map: YAMLMap.Parsed, schema: Schema, label: ParsedNode, parent?: Schema): Problem[] {
  const names = map.items.map(({ key }) => keyName(key));
  const problems = map.items.flatMap(({ key, value }) => {
    const name = keyName(key);
    if (name === '<<' || name.startsWith('$')) return [];
    const field = schema.field(name);
    if (field || !schema.rejectsUnknownFields) return checkValue(value, field, key, schema);
    if (name === keyName(label) && key !== label)
      return problemAt(key, `This is inside "${name}" already. Remove this line, and move its fields one level out.`);
    const advice =
      adviceForUnknown(name, names, schema, parent) ||
      (isScalar(value) ? adviceForLabel(name, names, schema, parent) : '');
    const problem = problemAt(key, `Unknown field "${name}".${advice}`);
    return [advice ? { ...problem, meant: similarTo(name, schema.fieldNames) } : { ...problem, unplacedField: name }];
  });
  // A warning only: a patch leaves required fields out on purpose.
  const missing = names.includes('<<')
    ? []
    : (schema.spec.required ?? []).filter((name) => schema.requires(name) && !names.includes(name));
  return [
    ...problems,
    ...missing.map((name) => ({
      ...problemAt(label, `Missing required field "${name}".`, 'warning'),
      missingField: name,
    })),
  ];
}

function adviceForUnknown(name: string, siblings: readonly string[], schema: Schema, parent?: Schema): string {
  if (/^[a-z]+(\.[a-zA-Z]+)+$/.test(name)) return ' YAML nests fields by indentation, not with dots.';
  // Such as "name" for "secretName". Most parents have a "name" too, so this is tried before the parent.
  const suffix = name.charAt(0).toUpperCase() + name.slice(1);
  const [longer, ...others] = schema.fieldNames.filter((field) => field.endsWith(suffix));
  const owner = siblings.find((sibling) => {
    const field = schema.field(sibling);
    return (field?.items ?? field)?.fieldNames.includes(name);
  });
  if (
    schema.fieldNames.includes('matchLabels') &&
    siblings.includes('matchLabels') &&
    !owner &&
    !suggest(name, schema.fieldNames)
  )
    return ' Indent it under "matchLabels".';
  if (owner) return ` It belongs inside "${owner}": check the indentation.`;
  if (name === 'port' && schema.fieldNames.includes('ports'))
    return ` Use the list "ports", with "- ${schema.field('ports')?.items?.spec.required?.[0] ?? 'port'}: NUMBER" in it.`;
  if (longer && others.length === 0 && !siblings.includes(longer)) return ` Did you mean "${longer}"?`;
  if (parent?.fieldNames.includes(name)) return ' It belongs one level up: check the indentation.';
  return suggest(name, schema.fieldNames) || adviceForMisplaced(name, schema, parent);
}

/** A key that follows `labels` in the same column. */
function adviceForLabel(name: string, siblings: readonly string[], schema: Schema, parent?: Schema): string {
  const above = siblings.slice(0, siblings.indexOf(name)).findLast((sibling) => schema.field(sibling));
  const isMisplacedField = parent?.field('spec')?.fieldNames.includes(name);
  if (isMisplacedField || (above !== 'labels' && above !== 'annotations')) return '';
  return ` Indent it, so that it is inside "${above}".`;
}

function adviceForMisplaced(name: string, schema: Schema, parent?: Schema): string {
  if (schema.fieldNames.includes('matchLabels'))
    return ' Add a line "matchLabels:" above it, and indent the labels under that.';
  if (/^[A-Z][A-Z\d]*_[A-Z\d_]+$/.test(name) && schema.fieldNames.includes('env'))
    return ` A variable goes under "env:", as "- name: ${name}" and "value: VALUE".`;
  if (name === 'spec' && schema.fieldNames.includes('kind')) return ' This kind has its fields at the top level.';
  if (schema.fieldNames.includes('limits')) return ' Put amounts under "requests" or "limits".';
  if (name === 'replicas' && schema.fieldNames.includes('containers'))
    return ' A Pod has no replicas: a Deployment has.';
  if (name === 'port' && schema.fieldNames.includes('containerPort')) return ' Did you mean "containerPort"?';
  const routes = ['spec', 'template.spec', 'spec.template.spec', 'resources', 'securityContext', 'containers'];
  const route = routes.find((path) =>
    path
      .split('.')
      .reduce<Schema | undefined>((inner, step) => inner?.field(step)?.items ?? inner?.field(step), schema)
      ?.fieldNames.includes(name),
  );
  if (route) return ` It belongs inside "${route}".`;
  if (parent?.field('containers')?.items?.field('securityContext')?.fieldNames.includes(name))
    return " It belongs in a container's securityContext, not in the Pod's.";
  if (parent?.fieldNames.includes('imagePullPolicy') && /^(fsGroup|supplementalGroups|sysctls)$/.test(name))
    return " It belongs in the Pod's securityContext, not in a container's.";
  if (/^service(Name|Port)$/.test(name) && schema.fieldNames.includes('service'))
    return ' That is the removed v1beta1 form. Write "service", with "name" and "port.number" in it.';
  if (name === 'replicas' && schema.fieldNames.includes('updateStrategy'))
    return ' A DaemonSet runs one Pod on each node.';
  const nested = schema.fieldNames.filter((field) => schema.field(field)?.fieldNames.includes(name));
  if (nested.length === 1) return ` It belongs inside "${nested[0]}".`;
  return schema.fieldNames.length <= 5 ? ` The fields here are: ${schema.fieldNames.join(', ')}.` : '';
}

function similarTo(typed: string, known: readonly string[]): string | undefined {
  for (const maxEditLength of [1, 2]) {
    const similar = known.find((name) => diffChars(typed.normalize('NFKC'), name, { ignoreCase: true, maxEditLength }));
    if (similar) return similar;
  }
  return undefined;
}

function suggest(typed: string, known: readonly string[]): string {
  const similar = similarTo(typed, known);
  return similar ? ` Did you mean "${similar}"?` : '';
}

/** Undefined for what fits anywhere: null, and an alias, which is checked at its anchor. */
function typeOf(node: ParsedNode): string | undefined {
  if (isAlias(node)) return undefined;
  if (!isScalar(node)) return isSeq(node) ? 'array' : 'object';
  if (node.value === null) return undefined;
  if (typeof node.value === 'number') return Number.isInteger(node.value) ? 'integer' : 'number';
  return typeof node.value === 'boolean' ? 'boolean' : 'string';
}
