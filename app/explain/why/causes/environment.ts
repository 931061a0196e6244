import type { Container, Pod, Secret, Service, Stored } from '../../../contracts/k8s/index.ts';
import { about, firstFinding, type Finding, type LogRule } from '../finding.ts';
import type { Investigation } from '../investigation.ts';
import { named } from '../words.ts';

export const LOGIN_FAILED = /authentication failed|access denied for user|WRONGPASS|invalid password/i;

/** A password that was encoded with `echo` and no -n. A real cluster's Secrets are watched without their data. */
export function trailingNewline(pod: Stored<Pod>, container: Container, context: Investigation): Finding | undefined {
  return firstFinding(container.env, ({ name, valueFrom }) => {
    const { name: secretName = '', key = '' } = valueFrom?.secretKeyRef ?? {};
    const secret = context.objects.get<Secret>({ kind: 'Secret', namespace: pod.metadata.namespace, name: secretName });
    const value = Buffer.from(secret?.data?.[key] ?? '', 'base64').toString();
    if (!secret || !/^.+(\r?\n|\r)$/.test(value)) return undefined;
    return about(
      secret,
      `The key ${key} of ${named(secret)} ends in a newline, which becomes part of ${name}. Encode it with echo -n.`,
    );
  });
}

const REFERENCE = /(?<!\$)\$\(([A-Za-z_][\w.-]*)\)/g;
const CREDENTIAL = /pass|pwd|user|login|auth|:\/\/[^/]*\$\([^/]*@/i;

/** `$(NAME)` stays as it is unless NAME is defined earlier. It is a cause if the error quotes it, or a login used it. */
export const unexpandedVariable: LogRule = (pod, container, line, context) => {
  const { env = [] } = container;
  const names = env.map(({ name }) => name);
  const references = env.flatMap(({ name, value = '' }, index) =>
    [...value.matchAll(REFERENCE)].map(([text, wanted = '']) => ({ name, value, index, text, wanted })),
  );
  return firstFinding(references, ({ name, value, index, text, wanted }) => {
    const isQuoted = line.toLowerCase().includes(text.toLowerCase());
    const isInLogin = LOGIN_FAILED.test(line) && CREDENTIAL.test(`${name}=${value}`);
    if (names.slice(0, index).includes(wanted)) return undefined;
    if (!isQuoted && (!isInLogin || mayBeImported(wanted, pod, container, context))) return undefined;
    const reason = names.includes(wanted, index + 1)
      ? `${wanted} comes later in env. Move ${wanted} above ${name}`
      : `no earlier variable is named ${wanted}`;
    return about(
      pod,
      `${text} in the variable ${name} of container ${container.name} is not expanded, because ${reason}.`,
    );
  });
};

/** From envFrom, or from a Service. */
function mayBeImported(
  variable: string,
  pod: Stored<Pod>,
  { envFrom = [] }: Container,
  { objects }: Investigation,
): boolean {
  const isInSource = envFrom.some(({ prefix = '', configMapRef, secretRef }) => {
    const ref = { kind: configMapRef ? 'ConfigMap' : 'Secret', name: (configMapRef ?? secretRef)?.name ?? '' };
    const data = objects.get<Secret>({ ...ref, namespace: pod.metadata.namespace })?.data;
    return !data || Object.keys(data).some((key) => prefix + key === variable);
  });
  return isInSource || /_SERVICE_(HOST|PORT)|_PORT_\d/.test(variable);
}

/** The kubelet sets NAME_PORT to a URL for each Service, and many programs expect a number there. */
export const serviceLink: LogRule = (pod, container, line, context) => {
  if (pod.spec?.enableServiceLinks === false) return undefined;
  return firstFinding(context.objects.list<Service>('Service', pod.metadata.namespace), (service) => {
    const variable = `${service.metadata.name.toUpperCase().replaceAll('-', '_')}_PORT`;
    const url = `tcp://${service.spec?.clusterIP}:${service.spec?.ports?.[0]?.port}`;
    const isRejected = line.includes(url) && /invalid|integer|number|NaN|EACCES|>>>/i.test(line);
    if (!isRejected || container.env?.some(({ name }) => name === variable)) return undefined;
    return about(
      pod,
      `Because ${named(service)} exists, the kubelet sets ${variable} to ${url}, which is not a port number. Set that variable yourself, or enableServiceLinks: false.`,
    );
  });
};

/** `--from-file` makes one key of a whole file, so its lines do not become variables. */
export const fileAsOneKey: LogRule = (pod, { envFrom, env = [] }, line, { objects }) => {
  const logged = new Set(line.match(/\w+/g));
  return firstFinding(envFrom, ({ configMapRef, secretRef }) => {
    const ref = { kind: configMapRef ? 'ConfigMap' : 'Secret', name: (configMapRef ?? secretRef)?.name ?? '' };
    const source = objects.get<Secret>({ ...ref, namespace: pod.metadata.namespace });
    const data = source?.data ?? {};
    const isSet = (variable: string): boolean => variable in data || env.some(({ name }) => name === variable);
    return firstFinding(Object.entries(data), ([key, value]) => {
      const text = configMapRef ? value : Buffer.from(value, 'base64').toString();
      const variable = text.match(/^[A-Z_][A-Z\d_]+(?==)/gm)?.find((name) => logged.has(name) && !isSet(name));
      if (!source || !variable) return undefined;
      return about(
        source,
        `${variable} is only a line inside the key ${key} of ${named(source)}, and envFrom makes one variable of each key. Create the ${ref.kind} with --from-env-file instead of --from-file.`,
      );
    });
  });
};
