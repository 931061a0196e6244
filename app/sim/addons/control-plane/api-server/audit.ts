import { AuditPolicyError, readAuditPolicy } from '../../../apiserver/audit/policy.ts';
import type { ApiServerSettings } from '../../../apiserver/server.ts';
import { FileError } from '../../../linux/filesystem/errors.ts';
import type { Process } from '../../../linux/processes/process.ts';
import type { CommandFlags } from '../../../settings/command-flags.ts';
import { logOf } from '../../../linux/processes/process-log.ts';
import { RotatingFile } from './rotating-file.ts';

const MEGABYTE = 1024 ** 2;

/** models apiserver/pkg/server/options: AuditOptions.ApplyTo @throws AuditPolicyError */
export function auditOf(process: Process, flags: CommandFlags): ApiServerSettings['audit'] {
  const path = flags.text('audit-log-path');
  const limits = {
    maxAge: flags.number('audit-log-maxage', 366),
    maxBackups: flags.number('audit-log-maxbackup', 100),
    maxSize: flags.number('audit-log-maxsize', 100),
  };
  for (const [name, value] of Object.entries(limits))
    if (path && value < 0)
      throw new AuditPolicyError(
        `--audit-log-${name.toLowerCase().replace('backups', 'backup')} ${value} can't be a negative number`,
      );
  const policy = policyOf(process, flags.text('audit-policy-file'));
  if (!path || !policy) return undefined;
  // Requests end after the process that served them: then nobody reads.
  if (path === '-') return { policy, write: (line) => void process.stdout.write(Buffer.from(line)) };
  try {
    const file = new RotatingFile(
      process.world.files,
      { path, ...limits, maxSize: limits.maxSize * MEGABYTE, compress: flags.isOn('audit-log-compress') },
      () => process.world.clock.now(),
    );
    return { policy, write: (line) => writeOrTell(process, file, line) };
  } catch (error) {
    if (error instanceof FileError)
      throw new AuditPolicyError(`ensureLogFile: open ${path}: ${error.message.toLowerCase()}`);
    throw error;
  }
}

/** A full disk costs the event, not the request. models audit: HandlePluginError */
function writeOrTell(process: Process, file: RotatingFile, line: string): void {
  try {
    file.write(line);
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    const message = `Error in audit plugin 'log' affecting 1 audit events: ${error.message.toLowerCase()}`;
    logOf(process).plain('error', 'metrics.go:110', message);
  }
}

function policyOf(
  process: Process,
  path: string | undefined,
): ReturnType<typeof readAuditPolicy>['policy'] | undefined {
  if (!path) return undefined;
  let bytes: Uint8Array;
  try {
    bytes = process.world.files.read(path);
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    const action = error.code === 'EISDIR' ? 'read' : 'open';
    throw new AuditPolicyError(
      `loading audit policy file: failed to read file path ${JSON.stringify(path)}: ${action} ${path}: ${error.message.toLowerCase()}`,
    );
  }
  try {
    const { policy, complaint } = readAuditPolicy(bytes);
    if (complaint)
      logOf(process).plain(
        'warning',
        'reader.go:78',
        `Audit policy contains errors, falling back to lenient decoding: ${complaint}`,
      );
    return policy;
  } catch (error) {
    if (error instanceof AuditPolicyError)
      throw new AuditPolicyError(`loading audit policy file: ${error.message}: from file ${path}`);
    throw error;
  }
}
