// The pages on which a component says how it is: health checks and metrics.
import { notSimulatedMessage } from '../../shared/not-simulated-message.ts';

export interface Page {
  readonly code: number;
  readonly contentType: string;
  readonly body: string;
}

export interface Gauge {
  readonly name: string;
  readonly help: string;
  readonly value: number;
  readonly labels?: Readonly<Record<string, string>>;
}

export interface StatusPages {
  /** For messages: `the kubelet`. */
  readonly owner: string;
  /** The checks of `healthz`, `livez` and `readyz`, as far as it has them. They pass for as long as it answers. */
  readonly checks?: Readonly<Record<string, readonly string[]>>;
  readonly metrics?: () => readonly Gauge[] | Promise<readonly Gauge[]>;
  /** Paths that the real program serves too. */
  readonly notSimulated?: RegExp | undefined;
}

/** What every Kubernetes component serves beside its metrics. */
export const DEBUG_PATHS = /^\/(metrics\/slis|configz|flagz|statusz|debug\/(pprof|flags)(\/.*)?)$/;

export const textPage = (body: string, code = 200): Page => ({ code, contentType: 'text/plain; charset=utf-8', body });

export const jsonPage = (body: object, code = 200): Page => ({
  code,
  contentType: 'application/json',
  body: JSON.stringify(body),
});

/** @param url a request's path, with its query */
export function splitUrl(url: string): { path: string; query: URLSearchParams } {
  const [path = '', query] = url.split(/\?(.*)/);
  return { path, query: new URLSearchParams(query) };
}

/** models apiserver/pkg/server/healthz, component-base/metrics */
export async function statusPage(
  { owner, checks = {}, metrics, notSimulated }: StatusPages,
  url: string,
): Promise<Page> {
  const { path, query } = splitUrl(url);
  for (const [endpoint, names] of Object.entries(checks)) {
    if (names.some((name) => path === `/${endpoint}/${name}`)) return textPage('ok');
    if (path !== `/${endpoint}`) continue;
    const passed = [...names.map((name) => `[+]${name} ok`), `${endpoint} check passed`];
    return textPage(query.has('verbose') ? `${passed.join('\n')}\n` : 'ok');
  }
  if (metrics && path === '/metrics') return metricsPage(await metrics());
  if (!notSimulated?.test(path)) return textPage('404 page not found\n', 404);
  return textPage(`${notSimulatedMessage({ kind: 'tool', what: `The path ${path} of ${owner}` })}\n`, 501);
}

/** @param gauges those of one name stand together */
function metricsPage(gauges: readonly Gauge[]): Page {
  const lines = gauges.flatMap(({ name, help, value, labels = {} }, index) => {
    const pairs = Object.entries(labels).map(([label, text]) => `${label}=${JSON.stringify(text)}`);
    const head = gauges[index - 1]?.name === name ? [] : [`# HELP ${name} ${help}`, `# TYPE ${name} gauge`];
    return [...head, `${name}${pairs.length > 0 ? `{${pairs.join()}}` : ''} ${value}`];
  });
  const body = ['# A real component has many more metrics, which are not simulated.', ...lines, ''].join('\n');
  return { code: 200, contentType: 'text/plain; version=0.0.4; charset=utf-8', body };
}
