import type { AccessSettings } from '../../../apiserver/access.ts';
import type { Process } from '../../../linux/processes/process.ts';
import { aggregate } from '../../../machinery/field-error.ts';
import type { UserInfo } from '../../../machinery/transport.ts';
import type { CommandFlags } from '../../../settings/command-flags.ts';
import { ANYTHING, configKind, decodeStrictly, listOf, struct, SWITCH, TEXT } from '../../../settings/config-file.ts';
import { StartUpError, wrapping } from '../../../settings/errors.ts';
import { logOf } from '../../../linux/processes/process-log.ts';
import { passingOver } from '../part.ts';
import { readFile } from '../read-file.ts';

const MODES = ['ABAC', 'AlwaysAllow', 'AlwaysDeny', 'Node', 'RBAC', 'Webhook'];
/** The modes that are not simulated, with the flag that each needs. */
const MODE_FILES = [
  ['ABAC', 'authorization-policy-file', 'policy'],
  ['Webhook', 'authorization-webhook-config-file', 'config'],
] as const;
const VERSIONS = ['v1', 'v1beta1', 'v1alpha1'].map((version) => `apiserver.config.k8s.io/${version}`);
const SCHEME = 'pkg/apis/apiserver/load/load.go:32';

const AUTHENTICATION = configKind('AuthenticationConfiguration', VERSIONS, SCHEME, {
  jwt: listOf(ANYTHING),
  anonymous: struct('v1.AnonymousAuthConfig', {
    enabled: SWITCH,
    conditions: listOf(struct('v1.AnonymousAuthCondition', { path: TEXT })),
  }),
});
const AUTHORIZATION = configKind('AuthorizationConfiguration', VERSIONS, SCHEME, {
  authorizers: listOf(struct('v1.AuthorizerConfiguration', { type: TEXT, name: TEXT, webhook: ANYTHING })),
});

interface AuthenticationFile {
  readonly jwt?: readonly unknown[];
  readonly anonymous?: { readonly enabled?: boolean; readonly conditions?: readonly { readonly path?: string }[] };
}

/** models pkg/kubeapiserver/options: BuiltInAuthenticationOptions, BuiltInAuthorizationOptions @throws StartUpError */
export function accessOf(process: Process, flags: CommandFlags): AccessSettings {
  const path = flags.text('authorization-config');
  const authorizationModes = path ? modesInFile(process, flags, path) : modesInFlag(flags);
  for (const [mode] of MODE_FILES)
    if (authorizationModes.includes(mode)) passingOver(process)(`authorization mode ${mode}`);
  return {
    authorizationModes,
    anonymous: anonymousInFile(process, flags) ?? anonymousInFlag(process, flags, !path && authorizationModes),
    bootstrapTokens: flags.isOn('enable-bootstrap-token-auth'),
    staticTokens: staticTokensOf(process, flags.text('token-auth-file')),
  };
}

function modesInFlag(flags: CommandFlags): readonly string[] {
  const modes = flags.list('authorization-mode') ?? ['AlwaysAllow'];
  const problems = modes
    .filter((mode) => !MODES.includes(mode))
    .map((mode) => `authorization-mode ${JSON.stringify(mode)} is not a valid mode`);
  if (modes.length === 0) problems.push('at least one authorization-mode must be passed');
  for (const [mode, flag, file] of MODE_FILES) {
    if (modes.includes(mode) && !flags.text(flag))
      problems.push(`authorization-mode ${mode}'s authorization ${file} file not passed`);
    if (!modes.includes(mode) && flags.text(flag)) problems.push(`cannot specify --${flag} without mode ${mode}`);
  }
  if (new Set(modes).size < modes.length)
    problems.push(`authorization-mode ["${modes.join('" "')}"] has mode specified more than once`);
  if (problems.length > 0) throw new StartUpError(aggregate(problems));
  return modes;
}

function modesInFile(process: Process, flags: CommandFlags, path: string): readonly string[] {
  if ([...flags.all.keys()].some((name) => /^authorization-(mode|webhook-)/.test(name)))
    throw new StartUpError(
      '--authorization-config can not be specified when --authorization-mode or --authorization-webhook-* flags are defined',
    );
  const { authorizers = [] } = decodeStrictly<{ authorizers?: { type?: string; name?: string }[] }>(
    readFile(process, path),
    AUTHORIZATION,
  );
  const problems = authorizers.flatMap(({ type = '', name }, index) => {
    const supported = `supported values: "${MODES.join('", "')}"`;
    if (!MODES.includes(type)) return `authorizers[${index}].type: Unsupported value: "${type}": ${supported}`;
    return name ? [] : `authorizers[${index}].name: Required value`;
  });
  if (authorizers.length === 0)
    problems.push('authorizers: Required value: at least one authorization mode must be defined');
  if (problems.length > 0) throw new StartUpError(aggregate(problems));
  return authorizers.map(({ type }) => type!);
}

function anonymousInFlag(process: Process, flags: CommandFlags, modes: readonly string[] | false): boolean {
  if (!flags.isOn('anonymous-auth', true)) return false;
  if (!modes || !modes.includes('AlwaysAllow')) return true;
  logOf(process).plain(
    'warning',
    'authentication.go:811',
    'AnonymousAuth is not allowed with the AlwaysAllow authorizer. Resetting AnonymousAuth to false. You should use a different authorizer',
  );
  return false;
}

/** Undefined: the flag decides. */
function anonymousInFile(process: Process, flags: CommandFlags): AccessSettings['anonymous'] | undefined {
  const path = flags.text('authentication-config');
  if (!path) return undefined;
  const { jwt, anonymous } = wrapping(`failed to load authentication configuration from file "${path}": `, () =>
    decodeStrictly<AuthenticationFile>(readFile(process, path), AUTHENTICATION),
  );
  if (jwt) passingOver(process)('jwt in the AuthenticationConfiguration');
  if (!anonymous) return undefined;
  if (flags.all.has('anonymous-auth'))
    throw new StartUpError(
      'anonymous: Forbidden: --anonymous-auth flag cannot be set when anonymous field is configured in authentication configuration file',
    );
  const paths = anonymous.conditions?.map((condition) => condition.path ?? '');
  if (paths && !anonymous.enabled)
    throw new StartUpError(
      `invalid authentication configuration: anonymous.conditions: Invalid value: ${JSON.stringify(paths.map((Path) => ({ Path })))}: enabled should be set to true when conditions are defined`,
    );
  return paths ?? anonymous.enabled ?? false;
}

/** models apiserver/pkg/authentication/token/tokenfile: NewCSV */
function staticTokensOf(process: Process, path: string | undefined): ReadonlyMap<string, UserInfo> {
  const lines = path ? readFile(process, path).split(/\r?\n/).filter(Boolean) : [];
  return new Map(
    lines.map((line) => {
      const columns = [...line.matchAll(/(?:^|,)(?:"([^"]*)"|([^,]*))/g)].map(([, quoted, plain]) => quoted ?? plain!);
      const [token = '', name = '', uid, groups = ''] = columns;
      if (uid === undefined)
        throw new StartUpError(
          `token file '${path}' must have at least 3 columns (token, user name, user uid), found ${columns.length}`,
        );
      return [token, { name, uid, groups: [...groups.split(',').filter(Boolean), 'system:authenticated'] }];
    }),
  );
}
