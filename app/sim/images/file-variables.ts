import { partsOf } from '../linux/processes/environment.ts';
import type { Process } from '../linux/processes/process.ts';

const SETTING_FROM_FILE = /^(\w*_\w*(?:PASSWORD|HASH|USER|USERNAME|DB|DATABASE|HOST|NAME))_FILE$/;

interface FileRules {
  /** Bitnami's images prefer the file; the official ones refuse to have both. */
  readonly fileWins?: boolean;
  /** The script's words before "X and X_FILE are set". */
  readonly refusal?: string;
}

/**
 * Replaces each `X_FILE` by `X`, read from that file, as entry-point scripts do for Secrets.
 * @param prefix of the variables that this image reads
 * @returns false after printing an error
 */
export function readFileVariables(
  process: Process,
  prefix: RegExp,
  { fileWins = false, refusal = 'error: both' }: FileRules = {},
): boolean {
  const { env, world } = process;
  for (const [variable, path] of Object.entries(partsOf(env).own)) {
    const name = SETTING_FROM_FILE.exec(variable)?.[1];
    if (!name || !path || !prefix.test(name)) continue;
    if (env[name] && !fileWins) {
      process.error(`${refusal} ${name} and ${variable} are set (but are exclusive)\n`);
      return false;
    }
    if (!world.files.isFile(path)) {
      process.error(`${process.argv[0]}: ${path}: No such file or directory\n`);
      return false;
    }
    env[name] = world.files.readText(path).replace(/\n+$/, '');
    delete env[variable];
  }
  return true;
}
