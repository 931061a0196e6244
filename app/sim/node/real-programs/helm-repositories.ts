// helm's list of repositories is a file of the node. Anyone may have written it, so helm gets only a checked copy.
import * as z from 'zod';
import { NODE_ROOT, type ChartRepository } from '../../../base/real-programs/protocol.ts';
import { readYaml, YamlError } from '../../../base/yaml/read-yaml.ts';
import { NotSimulatedError } from '../../linux/processes/not-simulated.ts';
import type { CommandLine, Flag } from './command-line.ts';
import type { FileCopies } from './file-copies.ts';
import { isPlainName } from './helm-rules.ts';
import { CommandError, refusal } from './refusal.ts';

const USES_REPOSITORIES = /^(repo|search|install|upgrade|template|show|pull)\b/;
/** The built-in repository may have had another port when it was added. */
const BUILT_IN_URL = /^http:\/\/127\.0\.0\.1:\d+(?=\/?$)/;

/** It drops the fields that name files. */
const entrySchema = z.object({
  name: z.string(),
  url: z.string(),
  username: z.string().optional(),
  password: z.string().optional(),
  insecure_skip_tls_verify: z.boolean().optional(),
  pass_credentials_all: z.boolean().optional(),
});
const listSchema = z.object({ repositories: z.array(entrySchema).nullish() });

export const usesRepositories = ({ program, command }: CommandLine): boolean =>
  program === 'helm' && USES_REPOSITORIES.test(command);

/** Only the built-in repository can be added. */
export function checkRepository({ command, operands }: CommandLine, builtIn: ChartRepository | undefined): void {
  const [name, url] = command === 'repo add' ? operands : [];
  if (name !== undefined && !isPlainName(name)) throw refusal(`the repository name "${name}"`);
  if (url === undefined || url.replace(/\/$/, '') === builtIn?.url) return;
  throw new NotSimulatedError(
    'tool',
    `the repository ${url} on a node`,
    `Use the built-in repository ${builtIn?.url} here. Others need the main terminal, and no exam task uses them.`,
  );
}

/** Writes the checked list, and an index for each repository. @returns the flags that make helm use them */
export function provideRepositories(copies: FileCopies, home: string, builtIn: ChartRepository): Flag[] {
  const list = copies.resolve(`${home}/.config/helm/repositories.yaml`);
  const cache = copies.resolve(`${home}/.cache/helm/repository`);
  const repositories = readEntries(copies, list).map((entry) => {
    const { name, url } = entry;
    if (isPlainName(name) && BUILT_IN_URL.test(url)) return { ...entry, url: url.replace(BUILT_IN_URL, builtIn.url) };
    throw new NotSimulatedError(
      'tool',
      `the repository "${name}" at ${url} on a node`,
      `Remove it from ${list}, or use the main terminal.`,
    );
  });
  // Also when it is empty: a disk that ignores case could answer a missing name with an unchecked file.
  copies.put(list, JSON.stringify({ repositories }));
  // An index holds the URLs of its charts, so the node's own is never used.
  for (const { name } of repositories) copies.put(`${cache}/${name}-index.yaml`, builtIn.index);
  return [
    { name: 'repository-config', value: NODE_ROOT + list },
    { name: 'repository-cache', value: NODE_ROOT + cache },
  ];
}

function readEntries({ files }: FileCopies, list: string): z.infer<typeof entrySchema>[] {
  if (!files.isFile(list)) return [];
  try {
    const { data } = listSchema.safeParse(readYaml(files.read(list)).value ?? {});
    if (!data) throw new CommandError(`cannot load ${list}: it must list repositories, each with a name and a url`);
    return data.repositories ?? [];
  } catch (error) {
    throw error instanceof YamlError ? new CommandError(`cannot load ${list}: yaml: ${error.message}`) : error;
  }
}
