// Faults, what else an app may have besides its fault, and how each modelled image is usually run.
import type { Image } from '../../sim/images/image.ts';

interface Files {
  readonly folder: string;
  readonly data: Readonly<Record<string, string>>;
}

export interface App {
  readonly image: string;
  /** Replaces the image's command. */
  readonly script?: string;
  /** Mounted from a ConfigMap. */
  readonly files?: Files;
  readonly container?: object;
  readonly pod?: object;
  /** Its ConfigMap gets a new label once it has failed. */
  readonly isRelabelled?: boolean;
}

const site = (text: string): Files => ({ folder: '/etc/nginx/conf.d', data: { 'default.conf': text } });
const SITE = site('server { listen 80; root /usr/share/nginx/html; }');
const NGINX = { image: 'nginx:1.27', script: 'exec /docker-entrypoint.sh nginx -g "daemon off;"' };
const busybox = (script: string): App => ({ image: 'busybox:1.36', script });

export const FAULTS: Readonly<Record<string, App & { readonly root: RegExp }>> = {
  syntax: { ...NGINX, files: site('server { listen 80 }'), root: /^Container app exits .*unexpected "}"/ },
  probe: { ...NGINX, container: { readinessProbe: { httpGet: { port: 81 } } }, root: /^The readiness probe .*81/ },
  finishes: { ...NGINX, script: '/docker-entrypoint.sh nginx -t', root: /^The command of container app finishes/ },
  program: { ...busybox('curl --version'), root: /^Container app exits .*curl: not found$/ },
  variable: { ...busybox(': "${KEY:?must be set}"'), root: /^Container app exits .*KEY: must be set$/ },
  'read-only': {
    ...busybox('echo > /out'),
    container: { securityContext: { readOnlyRootFilesystem: true } },
    root: /^Container app has readOnlyRootFilesystem/,
  },
  name: { ...busybox('wget -q db || { echo "ERROR: no database"; exit 1; }'), root: /^Service db does not exist/ },
};

const TOLERATED = 'wget -q -T 1 web.neighbour; cat /etc/nginx/conf.d/local.conf; echo "using the defaults"';

export const VARIATIONS: Readonly<Record<string, (app: App) => App>> = {
  plain: (app) => app,
  mounted: (app) => ({ files: SITE, ...app }),
  tolerant: (app) => ({ files: SITE, ...app, script: `${TOLERATED}; ${app.script}` }),
  labelled: (app) => ({ ...app, isRelabelled: true }),
};

const variables = (values: Record<string, string>): object => ({
  env: Object.entries(values).map(([name, value]) => ({ name, value })),
});
const CURL = { container: { args: ['--insecure', 'https://kubernetes.default/version'] } };
const MYSQL = {
  files: { folder: '/etc/mysql/conf.d', data: { 'own.cnf': '[mysqld]\nmax_connections=50\n' } },
  container: variables({ MYSQL_ROOT_PASSWORD: 'example' }),
};

/** By the repository on Docker Hub. Other images get a folder of settings, and no more. */
const USUAL: Readonly<Record<string, Pick<App, 'files' | 'container'>>> = {
  'hashicorp/http-echo': { container: { args: ['-text=hello'] } },
  'curlimages/curl': CURL,
  'alpine/curl': CURL,
  perl: { container: { args: ['perl', '-Mbignum=bpi', '-wle', 'print bpi(20)'] } },
  nginx: { files: SITE },
  httpd: { files: { folder: '/usr/local/apache2/htdocs', data: { 'index.html': 'hello' } } },
  mysql: MYSQL,
  mariadb: MYSQL,
  postgres: {
    files: { folder: '/docker-entrypoint-initdb.d', data: { 'init.sql': 'create table jars (n int);' } },
    container: variables({ POSTGRES_PASSWORD: 'example' }),
  },
  redis: {
    files: { folder: '/usr/local/etc/redis', data: { 'redis.conf': 'maxmemory 2mb\n' } },
    container: { args: ['/usr/local/etc/redis/redis.conf'] },
  },
};

/** One fails on purpose, one needs the Service of its tutorial, and the components run only in kube-system. */
const NO_RUN_OF_ITS_OWN = /orrery\/crash|hello-frontend|^registry\.k8s\.io\/(kube-|etcd|coredns)/;

export function usualRunOf({ repository, tags, login }: Image): App | undefined {
  if (login || NO_RUN_OF_ITS_OWN.test(repository)) return undefined;
  return {
    image: `${repository}:${Object.keys(tags)[0]}`,
    files: { folder: '/etc/settings', data: { 'app.conf': 'mode=test' } },
    ...(repository.includes('bitnami') && { container: variables({ ALLOW_EMPTY_PASSWORD: 'yes' }) }),
    ...USUAL[repository.replace(/^docker\.io\/(library\/)?/, '')],
  };
}
