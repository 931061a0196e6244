import type { ApiServerSettings } from '../../../apiserver/server.ts';
import type { Process } from '../../../linux/processes/process.ts';
import type { FeatureGate } from '../../../machinery/feature-gates.ts';
import { RELEASE_FILE } from '../../../machinery/nodes/releases.ts';
import { resourcesWith } from '../../../resources/index.ts';
import type { CommandFlags } from '../../../settings/command-flags.ts';
import { FlagError } from '../../../settings/errors.ts';
import { featureGatesOf } from '../feature-gates.ts';
import { passingOver } from '../part.ts';
import { accessOf } from './access.ts';
import { admissionOf } from './admission-file.ts';
import { auditOf } from './audit.ts';
import { readEncryption } from './encryption-file.ts';
import { readServingCertificate } from './serving-certificate.ts';
import { checkFiles, tlsOf, validateFlags } from './validation.ts';

const STORAGE_VERSIONS = 'internal.apiserver.k8s.io/v1alpha1';

/** What the flags, and the files that they name, tell the API server. @throws FlagError, StartUpError, AuditPolicyError */
export function settingsOf(process: Process, flags: CommandFlags): ApiServerSettings {
  const { files } = process.world;
  const nodePorts = nodePortsOf(flags);
  validateFlags(flags);
  const access = accessOf(process, flags);
  checkFiles(process, flags);
  const keys = flags.text('encryption-provider-config');
  for (const word of flags.list('runtime-config') ?? [])
    if (!word.startsWith(STORAGE_VERSIONS)) passingOver(process)(`--runtime-config=${word}`);
  return {
    flags: flags.all,
    nodePorts,
    access,
    tls: tlsOf(flags),
    serving: readServingCertificate(process, flags),
    encryption: keys ? readEncryption(process, keys) : [],
    ...admissionOf(process, flags),
    release: files.isFile(RELEASE_FILE) ? files.readText(RELEASE_FILE) : undefined,
    audit: auditOf(process, flags),
    resources: resourcesWith(gatesOf(process, flags)),
  };
}

/** The kinds of an alpha version are served only when that version is asked for too. */
function gatesOf(process: Process, flags: CommandFlags): readonly FeatureGate[] {
  const gates = featureGatesOf(flags, passingOver(process));
  const isServed = flags
    .list('runtime-config')
    ?.some((word) => ['api/all', 'api/alpha', STORAGE_VERSIONS].includes(word.replace(/=true$/, '')));
  if (isServed || !gates.includes('StorageVersionAPI')) return gates;
  passingOver(process)(`feature gate StorageVersionAPI without --runtime-config=${STORAGE_VERSIONS}`);
  return gates.filter((gate) => gate !== 'StorageVersionAPI');
}

/** `30000-32767` or `30000+2767`. models apimachinery/pkg/util/net: PortRange.Set */
function nodePortsOf(flags: CommandFlags): ApiServerSettings['nodePorts'] {
  const text = flags.text('service-node-port-range');
  if (text === undefined) return undefined;
  const refuse = (reason: string): Error =>
    new FlagError(`invalid argument ${JSON.stringify(text)} for "--service-node-port-range" flag: ${reason}: ${text}`);
  const [, start, sign, end = start] = /^(\d+)(?:([-+])(\d+))?$/.exec(text.trim()) ?? [];
  if (start === undefined) throw refuse('unable to parse port range');
  const first = Number(start);
  const last = Number(end) + (sign === '+' ? first : 0);
  if (last > 65_535) throw refuse('the port range cannot be greater than 65535');
  if (last < first) throw refuse('end port cannot be less than start port');
  return { first, last };
}
