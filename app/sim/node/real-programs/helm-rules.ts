// Which of helm's arguments name files, and which would reach outside the node.
import { isPortablePath } from '../../../base/real-programs/protocol.ts';
import { readYaml, YamlError } from '../../../base/yaml/read-yaml.ts';
import { join } from '../../linux/filesystem/filesystem.ts';
import type { CommandLine, Flag } from './command-line.ts';
import type { FileCopies } from './file-copies.ts';
import { CommandError, refusal } from './refusal.ts';

const REFUSED_FLAGS =
  /^(content-cache|registry-config|repository-cache|repository-config|repo|dependency-update|enable-dns|post-renderer.*|output-dir|starter|sign|key|keyring|verify|prov|passphrase-file|password-stdin|ca-file|cert-file|key-file)$/;
const FILE_FLAGS = /^(kube-ca-file|destination|untardir)$/;
/** For what helm makes part of a file's name. */
const PLAIN_NAME = /^\w[\w.+-]*$/;
const VALIDATES_VALUES = /^(install|upgrade|template|lint)$/;

/** The command line with every path replaced by that of its copy. */
export function containHelm(line: CommandLine, copies: FileCopies): CommandLine {
  const flags = line.flags.map((flag) => ({ name: flag.name, value: containedValue(flag, copies) }));
  const operands = containedOperands(line, copies);
  if (line.command === 'package')
    for (const path of line.operands.length > 0 ? line.operands : ['.']) rewriteChartFile(path, copies);
  if (VALIDATES_VALUES.test(line.command) && mayReferOutside(copies))
    flags.push({ name: 'skip-schema-validation', value: undefined });
  return { ...line, flags, operands };
}

export function helmReadsInput({ flags }: CommandLine): boolean {
  return flags.some(({ name, value = '' }) => name === 'values' && value.split(',').includes('-'));
}

function containedValue({ name, value }: Flag, copies: FileCopies): string | undefined {
  if (REFUSED_FLAGS.test(name)) throw refusal(`helm --${name}`);
  if (value === undefined) return undefined;
  // Its templates can look up host names.
  if (name === 'name-template' && value.includes('{{')) throw refusal('a template in helm --name-template');
  if (FILE_FLAGS.test(name)) return copies.provide(value, 0);
  if (name !== 'values' && name !== 'set-file') return value;
  // Quotes, braces and backslashes would make helm split the list in another way.
  if (/["{}\\\r\n]/.test(value)) throw refusal(`helm --${name} ${value}`);
  const provide = (path: string): string => (path === '-' && name === 'values' ? path : copies.provide(path, 0));
  return value
    .split(',')
    .map((item) => (name === 'values' ? provide(item) : item.replace(/(?<==).*/, provide)))
    .join(',');
}

function containedOperands({ command, operands, flags }: CommandLine, copies: FileCopies): readonly string[] {
  if (flags.some(({ name }) => name === 'help')) return [];
  if (command === 'pull') return operands.map((chart) => copies.argumentFor(chart));
  if (command === 'create') return operands.map((path) => copies.provide(path));
  if (command === 'lint' || command === 'package')
    return (operands.length > 0 ? operands : ['.']).map((path) => copies.provide(path));
  if (!/^(install|upgrade|template|show .*)$/.test(command)) return operands;
  // Before the chart stands at most the release's name.
  return operands.map((operand, index) =>
    index === 0 && operands.length > 1 ? operand : provideChart(operand, copies),
  );
}

function provideChart(typed: string, copies: FileCopies): string {
  if (copies.files.exists(copies.resolve(typed))) return copies.provide(typed);
  if (/^[./]/.test(typed)) throw new CommandError(`path "${typed}" not found`);
  return copies.argumentFor(typed);
}

export function isPlainName(name: string): boolean {
  return PLAIN_NAME.test(name) && isPortablePath(`/${name}-`);
}

/** `helm package` names its archive after the chart. As JSON, helm reads exactly the name that was checked. */
function rewriteChartFile(chart: string, copies: FileCopies): void {
  const file = join(copies.resolve(chart), 'Chart.yaml');
  if (!copies.files.isFile(file)) return;
  const fields = readChartFile(file, copies);
  for (const [key, value] of Object.entries(fields)) {
    const isInFileName = /^(name|version)$/i.test(key.normalize('NFKC')) && typeof value === 'string' && value !== '';
    if (isInFileName && !isPlainName(value)) throw refusal(`packaging a chart with the ${key} "${value}"`);
  }
  copies.put(file, JSON.stringify(fields));
}

function readChartFile(file: string, copies: FileCopies): object {
  try {
    return readYaml(copies.files.read(file)).value ?? {};
  } catch (error) {
    throw error instanceof YamlError ? new CommandError(`cannot load Chart.yaml: yaml: ${error.message}`) : error;
  }
}

/** helm loads the files and URLs that a values schema refers to. What an archive holds is not known here. */
function mayReferOutside(copies: FileCopies): boolean {
  return copies.list().some(({ path, data = '' }) => {
    const bytes = Buffer.from(data, 'base64');
    if (bytes[0] === 0x1f && bytes[1] === 0x8b) return true;
    return /values\.schema\.json$/i.test(path.normalize('NFKC')) && !isSelfContained(bytes.toString());
  });
}

function isSelfContained(schema: string): boolean {
  let isContained = true;
  try {
    JSON.parse(schema, (key, value: unknown) => {
      const isReference =
        /^(\$ref|\$dynamicRef|\$recursiveRef|\$id|id|\$schema)$/.test(key) && typeof value === 'string';
      const isKnown =
        key === '$schema' ? /^https?:\/\/json-schema\.org\/(draft-0[467]\/|draft\/20(19-09|20-12)\/)?schema#?$/ : /^#/;
      if (isReference && !isKnown.test(value)) isContained = false;
      return value;
    });
  } catch {
    return false;
  }
  return isContained;
}
