import type { Rule } from '../failure.ts';
import { alreadyExists } from './already-exists.ts';
import { wrongArguments } from './arguments.ts';
import { commandNotFound } from './command-not-found.ts';
import { connection } from './connection.ts';
import { containers } from './containers.ts';
import { emptyList } from './empty-list.ts';
import { fileArguments } from './file-arguments.ts';
import { fileErrors } from './file-errors.ts';
import { flagCombinations } from './flag-combinations.ts';
import { flagValues } from './flag-values.ts';
import { forbidden } from './forbidden.ts';
import { helm } from './helm.ts';
import { immutable } from './immutable.ts';
import { insideContainer } from './inside-container.ts';
import { invalidObject } from './invalid-object.ts';
import { kubeconfig } from './kubeconfig.ts';
import { kustomize } from './kustomize.ts';
import { labCommand } from './lab-command.ts';
import { labelsAndTaints } from './labels-and-taints.ts';
import { lastResort } from './last-resort.ts';
import { manifest } from './manifest.ts';
import { misplacedWords } from './misplaced-words.ts';
import { missingFile } from './missing-file.ts';
import { missingFlag } from './missing-flag.ts';
import { notFound } from './not-found.ts';
import { outputFormat } from './output-format.ts';
import { pastedText } from './pasted-text.ts';
import { patch } from './patch.ts';
import { placeholder } from './placeholder.ts';
import { ports } from './ports.ts';
import { rejectedEdit } from './rejected-edit.ts';
import { resourceType } from './resource-type.ts';
import { selectors } from './selectors.ts';
import { namesWithCommas, partialDelete } from './several-names.ts';
import { shellFamilies } from './shell-families.ts';
import { shellSyntax } from './shell-syntax.ts';
import { silentMistakes } from './silent-mistakes.ts';
import { slips } from './slips.ts';
import { splitLine } from './split-line.ts';
import { strayWords } from './stray-words.ts';
import { unknownFlag } from './unknown-flag.ts';
import { unknownSubcommand } from './unknown-subcommand.ts';
import { unsupportedRequests } from './unsupported-requests.ts';
import { waiting } from './waiting.ts';
import { windowsHabits } from './windows-habits.ts';
import { workloads } from './workloads.ts';

/** Mistakes in how the line was typed come first, because they cause all sorts of later errors. */
export const RULES: readonly Rule[] = [
  pastedText,
  placeholder,
  windowsHabits,
  splitLine,
  shellSyntax,
  fileErrors,
  commandNotFound,
  labCommand,
  rejectedEdit,
  slips,
  misplacedWords,
  unknownSubcommand,
  unknownFlag,
  namesWithCommas,
  strayWords,
  kubeconfig,
  connection,
  helm,
  kustomize,
  fileArguments,
  missingFile,
  missingFlag,
  selectors,
  outputFormat,
  flagValues,
  patch,
  forbidden,
  immutable,
  manifest,
  containers,
  invalidObject,
  alreadyExists,
  ports,
  labelsAndTaints,
  workloads,
  resourceType,
  partialDelete,
  notFound,
  waiting,
  flagCombinations,
  unsupportedRequests,
  wrongArguments,
  silentMistakes,
  emptyList,
  shellFamilies,
  insideContainer,
  lastResort,
].flat();
