import type { ChartRepository, ProgramRequest, RealProgramName } from '../../../base/real-programs/protocol.ts';
import type { FileSystem } from '../../linux/filesystem/filesystem.ts';
import { flagValue, formatCommandLine, isSwitchedOn, parseCommandLine, type CommandLine } from './command-line.ts';
import { FileCopies } from './file-copies.ts';
import { checkRepository, provideRepositories, usesRepositories } from './helm-repositories.ts';
import { containHelm, helmReadsInput } from './helm-rules.ts';
import { chosenServer, kubeconfigPaths, provideKubeconfigs } from './kubeconfig.ts';
import { containKubectl, kubectlEdits, kubectlReadsInput, outputFileOf, usesKustomize } from './kubectl-rules.ts';
import { refuseUncheckedKustomizations } from './kustomization.ts';
import { CommandError, refusal } from './refusal.ts';
import { routeTo, type ServerRoute } from './server.ts';

/** Where a command was typed. */
export interface Place {
  readonly files: FileSystem;
  readonly cwd: string;
  readonly env: Readonly<Record<string, string>>;
  /** Each `host:port` at which this node finds the API server. */
  readonly endpoints: readonly string[];
  /** Where one of them is on the learner's computer. */
  readonly cluster: (endpoint: string) => string | undefined;
  /** The only repository that helm may use. */
  readonly chartRepository?: ChartRepository | undefined;
  /** Input and output are both the login's terminal. */
  readonly isOnTerminal: boolean;
}

export interface Plan {
  readonly command: string;
  readonly request: ProgramRequest;
  readonly route: ServerRoute;
  /** The node's file that gets the output of a successful run, in place of stdout. */
  readonly outputFile: string | undefined;
}

const RULES = {
  kubectl: { contain: containKubectl, readsInput: kubectlReadsInput, server: 'server', context: 'context' },
  helm: { contain: containHelm, readsInput: helmReadsInput, server: 'kube-apiserver', context: 'kube-context' },
};

/**
 * Turns a command line on a node into a run that can reach only this cluster and copies of the node's files.
 * @throws NotSimulatedError for what cannot be contained, CommandError for a mistake
 */
export function planRun(program: RealProgramName, args: readonly string[], place: Place): Plan {
  if (args.some((arg) => arg.includes('\0'))) throw refusal('a NUL character in an argument');
  const rules = RULES[program];
  const typed = parseCommandLine(program, args);
  if (isDiff(typed)) throw refusal('starting a program for kubectl diff');
  if (program === 'helm') checkRepository(typed, place.chartRepository);
  const copies = new FileCopies(place.files, place.cwd);
  // `kubectl config` makes no requests, and its --server is a value to store.
  const editsConfig = /^config\b/.test(typed.command);
  const named = flagValue(typed, 'kubeconfig');
  const kubeconfigs = kubeconfigPaths(copies, named, place.env);
  if (named && !editsConfig && !place.files.isFile(kubeconfigs[0]!))
    throw new CommandError(`stat ${named}: no such file or directory`);
  const contained = rules.contain(withoutFlags(typed, ['kubeconfig', ...(editsConfig ? [] : [rules.server])]), copies);
  // After the other files, so that the checked copy replaces a plain one.
  const configs = provideKubeconfigs(copies, kubeconfigs);
  const builtIn = usesRepositories(typed) ? place.chartRepository : undefined;
  const repositoryFlags = builtIn ? provideRepositories(copies, place.env['HOME'] ?? '/root', builtIn) : [];
  if (usesKustomize(typed)) refuseUncheckedKustomizations(copies);
  const choice = { context: flagValue(typed, rules.context), cluster: flagValue(typed, 'cluster') };
  const route = routeTo(
    flagValue(typed, rules.server) || chosenServer(configs, choice),
    place.endpoints,
    place.cluster,
  );
  // Always given: without it, the program would try a default address of the learner's computer.
  const flags = editsConfig ? contained.flags : [...contained.flags, { name: rules.server, value: route.url }];
  const wantsTerminal = place.isOnTerminal && isSwitchedOn(typed, 'tty');
  return {
    command: typed.command,
    route,
    outputFile: outputFileOf(typed, copies),
    request: {
      program,
      args: formatCommandLine({ ...contained, flags: [...flags, ...repositoryFlags] }),
      cwd: copies.cwd,
      files: copies.list(),
      kubeconfigs: configs.map(({ path }) => path),
      input: rules.readsInput(typed) ? (wantsTerminal ? 'terminal' : 'pipe') : 'none',
      edits: program === 'kubectl' && kubectlEdits(typed),
    },
  };
}

/** Asks the program how a command line goes on. Undefined: the shell completes a file name. */
export function planCompletion(program: RealProgramName, words: readonly string[], place: Place): Plan | undefined {
  const before = words.slice(0, -1);
  const word = words.at(-1) ?? '';
  // The programs list files for a word that looks like a path, and parse one that holds a flag's value.
  if (!/^(-{0,2}\w[\w.-]*(\/[\w-][\w.-]*|\/)?|-{0,2})$/.test(word)) return undefined;
  const awaitsValue = /^(-[nco]|--(namespace|container|output|context|cluster|user))$/.test(before.at(-1) ?? '');
  const complete = awaitsValue ? before.slice(0, -1) : before;
  if (isDiff(parseCommandLine(program, complete))) return undefined;
  const plan = planRun(program, complete, place);
  const { args } = plan.request;
  if (/^(cp|kustomize|config set.*)$/.test(plan.command) || args.includes('--')) return undefined;
  const asked = ['__completeNoDesc', ...args, ...(awaitsValue ? before.slice(-1) : []), word];
  return { ...plan, request: { ...plan.request, args: asked, input: 'none', edits: false } };
}

/** The bundled program never runs it, except to print its help. */
export function isDiff(line: CommandLine): boolean {
  return line.command === 'diff' && !isSwitchedOn(line, 'help');
}

function withoutFlags(line: CommandLine, names: readonly string[]): CommandLine {
  return { ...line, flags: line.flags.filter(({ name }) => !names.includes(name)) };
}
