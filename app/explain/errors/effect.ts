import type { CommandHelp, FixEffect } from '../../contracts/explain/command-help.ts';
import { kindOf, manifestsOf, parseDocuments } from '../../manifest/manifest.ts';
import { findKind } from '../objects/kinds.ts';
import { Command, namespaceIn, removeFlag, replace } from './command/command.ts';
import { objectsOf } from './command/targets.ts';
import { parseCommandLine, type SimpleCommand } from './command/words.ts';
import { lossOf } from './deletions.ts';
import { guessedPlace, withLookInstead } from './guessed-place.ts';
import type { Surroundings } from './surroundings.ts';

/** By the program and its subcommand. What is in neither list changes something. */
const READS =
  /^(kubectl (get|describe|logs|explain|events|top|diff|wait|version|options|kustomize|api-|cluster-info|auth (can-i|whoami)|rollout (status|history)|config (view|get-|current-))|helm (list|status|history|get|show|search|template|lint|version)|lab (why|http|help|trace|error|component list)|(ls|cat|head|tail|grep|awk|jq|base64|echo|cd|clear|jobs|help|journalctl)( |$))/;
const DELETES =
  /^(kubectl (delete|drain|config (delete-|unset))|helm (uninstall|(repo|plugin) (remove|uninstall))|lab .*\b(reset|delete|remove|rm)\b|(rm|rmdir|del|remove-item)( |$)|kubeadm reset|crictl rm)/i;
/** Flags that make a command delete objects in order to replace or prune them. */
const DELETING_FLAGS =
  /^(kubectl (replace|apply) --(force|prune)|kubectl debug --replace|helm \w+ --force(-replace)?)$/;
/** These run the rest of their arguments as a command. */
const WRAPPERS = /^(xargs|sudo|watch|env|time)$/;
const WRAPPED = /^(kubectl|k|helm|lab|rm|rmdir|kubeadm|crictl)$/;
/** With these, a command deletes objects that it does not name, or in another cluster. */
const UNNAMED = /^(selector|field-selector|all|all-namespaces|kustomize|recursive|raw|prune|server|cluster)$/;

/** An object of the cluster, or a Helm release. */
interface Doomed {
  readonly kind: string;
  readonly name: string;
  readonly namespace: string;
  /** The manifest that names it. */
  readonly file?: string;
}

function unwrapped(simple: SimpleCommand): SimpleCommand {
  const at = WRAPPERS.test(simple.words[0]!.text) ? simple.words.findIndex(({ text }) => WRAPPED.test(text)) : 0;
  return { ...simple, words: simple.words.slice(Math.max(at, 0)) };
}

const commandsOf = (line: string, around: Surroundings): Command[] =>
  parseCommandLine(line).map((simple) => new Command(line, unwrapped(simple), around));

function effectOfCommand(command: Command): FixEffect {
  const name = command.tool ? command.name : command.words.map(({ text }) => text).join(' ');
  if (command.words.some((word) => word.text === '--help' && !command.rest.includes(word))) return 'read';
  if (DELETES.test(name) || command.flags.some((flag) => DELETING_FLAGS.test(`${name} --${flag.name}`)))
    return 'delete';
  return READS.test(name) && command.others.length === 0 ? 'read' : 'change';
}

function effectOf(line: string, around: Surroundings): FixEffect {
  const effects = commandsOf(line, around).map(effectOfCommand);
  return (['delete', 'change'] as const).find((effect) => effects.includes(effect)) ?? 'read';
}

function doomedByFile({ around, namespace }: Command, file: string): Doomed[] {
  const manifests = parseDocuments(around.files.read(file) ?? '').flatMap(manifestsOf);
  return manifests.map((manifest) => ({
    kind: kindOf(manifest).kind,
    name: String(manifest.getIn(['metadata', 'name'])),
    namespace: String(manifest.getIn(['metadata', 'namespace']) ?? namespace),
    file,
  }));
}

/** Every object that a command deletes. Empty if they cannot be told from its words. */
function doomedBy(deletion: Command): Doomed[] {
  const { around, namespace } = deletion;
  const isExpanded = /[$`*?]|\bxargs\b/.test(deletion.line);
  if (isExpanded || deletion.flags.some(({ name }) => UNNAMED.test(name))) return [];
  const words = deletion.args.map(({ text }) => text);
  if (deletion.verb === 'uninstall') return words.map((name) => ({ kind: 'release', name, namespace }));
  if (deletion.verb === 'drain') return words.map((name) => ({ kind: 'Node', name, namespace }));
  const files = deletion.flags
    .filter(({ name }) => name === 'filename')
    .map(({ value = '' }) => doomedByFile(deletion, value));
  if (deletion.tool !== 'kubectl' || files.some((objects) => objects.length === 0)) return [];
  // Whoever applies a file does not ask to delete the other objects in it, such as a claim with its data.
  if (deletion.verb !== 'delete') return files.flat().length === 1 ? files.flat() : [];
  const [types = '', ...names] = words;
  const pairs = types.includes('/')
    ? words.map((word) => word.split('/'))
    : types.split(',').flatMap((type) => names.map((name) => [type, name]));
  const named = pairs.map(([type = '', name = '']) => ({
    kind: findKind(around.kinds, type)?.kind ?? '',
    name,
    namespace,
  }));
  return [...files.flat(), ...named];
}

/** The typed line may be wrong in any other way, so it is read as loose words. */
function isNamed({ kind, name, namespace, file }: Doomed, typed: string, deletion: Command): boolean {
  const { around } = deletion;
  const typedNamespace = namespaceIn(typed) ?? around.kubeconfig.namespace;
  const words = typed.split(/[\s='"]+/);
  const parts = words.flatMap((word) => word.split(/[,/&]/));
  if (file && words.includes(file)) return deletion.namespace === typedNamespace;
  const impliedBy = { Pod: 'run', Node: 'drain', release: 'helm' }[kind] ?? '';
  const hasKind = parts.some((part) => part && (part === impliedBy || findKind(around.kinds, part)?.kind === kind));
  return hasKind && parts.includes(name) && namespace === typedNamespace;
}

const uidsOf = ({ kind, name, namespace }: Doomed, deletion: Command): string[] =>
  objectsOf(deletion, kind)
    .filter(({ metadata }) => metadata.name === name && (metadata.namespace ?? namespace) === namespace)
    .map(({ metadata }) => metadata.uid);

/** The words by which a line chooses another context or kubeconfig. */
const contextChoiceOf = (line: string): string =>
  [...line.matchAll(/(?:--(?:kube-)?context[= ]|--kubeconfig[= ]|\bKUBECONFIG=)\S+/g)].sort().join(' ');

/** Why a deletion is not offered, as a sentence that may be empty. Undefined if it is offered. */
async function objection(deletion: Command, typed: string): Promise<string | undefined> {
  const { around } = deletion;
  const typedWords = typed.split(/\s+/);
  if (/^rm(dir)?$/.test(deletion.program.text))
    return deletion.args.length > 0 && deletion.args.every(({ raw }) => typedWords.includes(raw)) ? undefined : '';
  // The objects were looked up in the typed line's context. In another, the same names are other objects.
  if (contextChoiceOf(deletion.line) !== contextChoiceOf(typed)) return '';
  const doomed = doomedBy(deletion);
  if (!around.usesThisCluster || doomed.length === 0 || !doomed.every((one) => isNamed(one, typed, deletion)))
    return '';
  const owned = await around.ownedUids();
  const foreign = doomed.find((one) => owned && !uidsOf(one, deletion).every((uid) => owned.has(uid)));
  if (foreign) return ` Take care: this workspace did not create ${foreign.kind} ${foreign.name}.`;
  return owned && doomed.some((one) => uidsOf(one, deletion).length === 0) ? '' : undefined;
}

/** The command that shows what a deletion would remove. */
function previewOf(deletion: Command): string | undefined {
  const { line } = deletion;
  const [verb] = deletion.verbWords;
  const instead = { delete: 'get', uninstall: 'status' }[deletion.verb];
  if (!verb || !instead || deletion.program.start > 0 || parseCommandLine(line).length > 1) return undefined;
  const dropped = deletion.flags.filter(
    ({ name }) => !/^(namespace|selector|field-selector|filename|all-namespaces|context)$/.test(name),
  );
  return deletion.edited(replace(verb, instead), ...dropped.map(removeFlag));
}

/**
 * The one place that decides what a fix may do. A deletion is offered only for objects that the typed line names
 * exactly, and on a real cluster only for the workspace's own. Otherwise the fix shows those objects instead.
 * No fix writes to a namespace or context that the learner did not choose.
 */
export async function withEffect(help: CommandHelp, typed: Command): Promise<CommandHelp> {
  if (!help.fix) return help;
  const { around, line } = typed;
  const doomedKinds = new Set<string>();
  for (const command of commandsOf(help.fix, around)) {
    const effect = effectOfCommand(command);
    const reason = effect === 'delete' ? await objection(command, line) : undefined;
    if (reason !== undefined) {
      const fix = previewOf(command);
      const explanation = help.explanation + reason + (fix ? ' Check first what you would delete.' : '');
      return { ...help, explanation, fix, effect: fix ? 'read' : undefined };
    }
    if (!command.tool || effect === 'read' || READS.test(command.name) || command.verb === 'port-forward') continue;
    const place = guessedPlace(command, typed);
    if (place) return withLookInstead(help, command, place);
    if (contextChoiceOf(line) && !contextChoiceOf(help.fix)) return { ...help, fix: undefined };
    // A drain names a node, but does not delete it.
    if (effect === 'delete' && command.verb !== 'drain')
      for (const { kind } of doomedBy(command)) doomedKinds.add(kind);
  }
  const unsaid = [...doomedKinds].filter((kind) => !help.explanation.includes(lossOf(kind)));
  const warning = unsaid.map((kind) => ` This would delete the ${kind}. ${lossOf(kind)}`).join('');
  return { ...help, explanation: help.explanation + warning, effect: effectOf(help.fix, around) };
}
