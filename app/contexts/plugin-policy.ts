// Orrery runs no credential plug-in that the user has forbidden kubectl to run.
import { accessSync, constants } from 'node:fs';
import path from 'node:path';
import { OrreryError } from '../base/errors/index.ts';
import { findCommandFile } from '../base/programs/command-file.ts';
import { readPluginPolicy } from './kuberc.ts';
import type { Environment } from './shell-environment.ts';

/** @throws `credential-command` if the user's kuberc does not allow the command */
export function requireAllowedPlugin(command: string, environment: Environment, platform: string): void {
  const policy = readPluginPolicy(environment, platform);
  if (!policy) return;
  const { file, type, allowlist, problem } = policy;
  const refusal = (reason: string, remedy: string): OrreryError =>
    new OrreryError('credential-command', `The credential command ${command} was not run, because ${reason}.`, {
      remedy,
    });
  if (problem) throw refusal(`kubectl refuses ${file}: ${problem}`, 'Correct that file.');
  if (type === 'DenyAll')
    throw refusal(`${file} denies all credential plug-ins`, 'If you trust it, change credentialPluginPolicy there.');
  if (allowlist && !isListed(command, allowlist, environment, platform))
    throw refusal(`${file} does not allow it`, 'If you trust it, add it to credentialPluginAllowlist there.');
}

/** A name and a full path match if PATH leads from one to the other. models client-go: checkAllowlistLocked */
function isListed(command: string, allowlist: readonly string[], environment: Environment, platform: string): boolean {
  if (allowlist.includes(command)) return true;
  const program = executableOf(command, environment, platform);
  if (program === undefined) return false;
  const name = path.basename(program);
  return (
    allowlist.includes(program) || (allowlist.includes(name) && executableOf(name, environment, platform) === program)
  );
}

/** A file on PATH that is not executable is passed over, so another one would run. */
function executableOf(command: string, environment: Environment, platform: string): string | undefined {
  const folders = (environment['PATH'] ?? environment['Path'] ?? '').split(path.delimiter);
  return folders.flatMap((PATH) => findCommandFile(command, { PATH }, '.', platform) ?? []).find(isExecutable);
}

function isExecutable(file: string): boolean {
  try {
    accessSync(file, constants.X_OK);
    return true;
  } catch {
    return false;
  }
}
