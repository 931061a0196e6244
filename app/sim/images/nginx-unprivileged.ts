import { image, tags } from './image.ts';
import { nginx } from './nginx.ts';

const CONF = '/etc/nginx/nginx.conf';
const SITE = '/etc/nginx/conf.d/default.conf';
const TEMPORARY_PATHS = Object.entries({
  proxy: 'proxy',
  client_body: 'client',
  fastcgi: 'fastcgi',
  uwsgi: 'uwsgi',
  scgi: 'scgi',
})
  .map(([directive, folder]) => `    ${directive}_temp_path /tmp/${folder}_temp;\n`)
  .join('');

/** They belong to the image's user, and any user of the group root may write them. */
const OWN_PATHS = [
  '/var/cache/nginx/',
  '/etc/nginx/',
  '/etc/nginx/conf.d/',
  ...Object.keys(nginx.files).filter((path) => path.startsWith('/etc/nginx/')),
];

/** nginx on port 8080, which writes only to /tmp. models nginx/docker-nginx-unprivileged: Dockerfile */
export const nginxUnprivileged = image({
  ...nginx,
  repository: 'docker.io/nginxinc/nginx-unprivileged',
  tags: tags('1.29.3', 59_800_000, ['latest', '1.29', '1.27', '1.25', 'stable', 'alpine']),
  user: '101',
  owners: Object.fromEntries(OWN_PATHS.map((path) => [path, [101, 0] as const])),
  modes: { ...nginx.modes, ...Object.fromEntries(OWN_PATHS.map((path) => [path, path.endsWith('/') ? 0o775 : 0o664])) },
  files: {
    ...nginx.files,
    [CONF]: nginx.files[CONF]!.replace(/^user .*\n/m, '')
      .replace('/run/nginx.pid', '/tmp/nginx.pid')
      .replace('http {\n', `$&${TEMPORARY_PATHS}\n`),
    [SITE]: nginx.files[SITE]!.replaceAll(/(listen +(?:\[::\]:)?)80;/g, '$18080;'),
  },
});
