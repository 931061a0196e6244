// A database's name may be a whole URL, or `host=db user=app`. models src/interfaces/libpq/fe-connect.c

export interface Target {
  host?: string;
  port?: number;
  user?: string;
  password?: string;
  database?: string;
  sslMode?: string;
  /** Options that have no effect here. */
  ignored?: string[];
}

/** The message is libpq's. */
export class ConnectionStringError extends Error {}

const URL_PARTS =
  /^postgres(?:ql)?:\/\/(?:([^:@/]*)(?::([^@/]*))?@)?([^:/?]*)(?::([^/?]*))?(?:\/([^?]*))?(?:\?(.*))?$/s;
const FIELDS = { host: 'host', hostaddr: 'host', user: 'user', password: 'password', dbname: 'database' } as const;
/** A server answers at once, and no statement shows a client's name. */
const HARMLESS_OPTIONS = /^(connect_timeout|(fallback_)?application_name)$/;
/** The rest of libpq's options. */
const OTHER_OPTIONS =
  /^(ssl\w*|client_encoding|options|keepalives\w*|tcp_user_timeout|target_session_attrs|channel_binding|gss\w+|load_balance_hosts|passfile|require_auth)$/;

function decoded(text: string): string {
  if (/%(?![\da-f]{2})/i.test(text)) throw new ConnectionStringError(`invalid percent-encoded token: "${text}"`);
  return text.replace(/(%[\da-f]{2})+/gi, (bytes) => Buffer.from(bytes.replaceAll('%', ''), 'hex').toString());
}

/** Nothing is trimmed, so a final newline stays in the last part. */
function optionsOfUrl([, user, password, host, port, dbname, query]: RegExpExecArray): [string, string][] {
  const parameters = (query ? query.split('&') : []).map((pair) => {
    if (pair.includes('=')) return pair.split('=') as [string, string];
    throw new ConnectionStringError(`missing key/value separator "=" in URI query parameter: "${pair}"`);
  });
  return [...Object.entries({ user, password, host, port, dbname }), ...parameters].map(([name, value = '']) => [
    name,
    decoded(value),
  ]);
}

function optionsOfWords(text: string): [string, string][] {
  return [...text.matchAll(/([^\s=]+)(?:\s*=\s*(?:'((?:\\.|[^'\\])*)'|(\S*)))?/g)].map(
    ([, name = '', quoted, plain]) => {
      const value = quoted ?? plain;
      if (value === undefined) throw new ConnectionStringError(`missing "=" after "${name}" in connection info string`);
      return [name, value.replace(/\\(.)/g, '$1')];
    },
  );
}

export function targetOf(text: string): Target {
  const url = URL_PARTS.exec(text);
  if (!url && !text.includes('=')) return { database: text };
  const target: Target = {};
  for (const [name, value] of url ? optionsOfUrl(url) : optionsOfWords(text)) {
    if (value === '') continue;
    if (Object.hasOwn(FIELDS, name)) target[FIELDS[name as keyof typeof FIELDS]] = value;
    else if (name === 'port') {
      if (!/^\s*\d+\s*$/.test(value))
        throw new ConnectionStringError(`invalid integer value "${value}" for connection option "port"`);
      target.port = Number(value);
    } else if (name === 'sslmode' && !/^(disable|allow|prefer|require|verify-(ca|full))$/.test(value))
      throw new ConnectionStringError(`invalid sslmode value: "${value}"`);
    else if (name === 'sslmode') target.sslMode = value;
    else if (OTHER_OPTIONS.test(name)) (target.ignored ??= []).push(name);
    else if (!HARMLESS_OPTIONS.test(name))
      throw new ConnectionStringError(
        url ? `invalid URI query parameter: "${name}"` : `invalid connection option "${name}"`,
      );
  }
  return target;
}
