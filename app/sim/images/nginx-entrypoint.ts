import { DirectoryNode } from '../linux/filesystem/inode.ts';
import type { Process, Program } from '../linux/processes/process.ts';
import { Shell } from '../userland/shell/interpreter.ts';
import { substituteVariables } from '../userland/tools/envsubst.ts';
import { entrypointText, findsServer } from './entrypoint-text.ts';
import { BoundedRegExp } from '../userland/patterns/bounded-regexp.ts';

const FOLDER = '/docker-entrypoint.d';
const SITE = '/etc/nginx/conf.d/default.conf';

/** What the image's own scripts do; each says its lines by `say`. */
type Script = (process: Process, say: (text: string) => void, site: string) => void;

/** models docker-nginx: 10-listen-on-ipv6-by-default.sh. It changes only what nobody else has. */
const listenOnIpv6: Script = ({ world: { files } }, say, site) => {
  if (!files.isFile(SITE)) return say(`info: ${SITE} is not a file or does not exist`);
  if (!files.may(SITE, 2)) return say(`info: can not modify ${SITE} (read-only file system?)`);
  say(`info: Getting the checksum of ${SITE}`);
  say(
    files.readText(SITE) === site
      ? `info: Enabled listen on IPv6 in ${SITE}`
      : `info: ${SITE} differs from the packaged version`,
  );
};

/** models docker-nginx: 20-envsubst-on-templates.sh */
const substituteTemplates: Script = (process, say) => {
  const { files } = process.world;
  const {
    NGINX_ENVSUBST_TEMPLATE_DIR: from = '/etc/nginx/templates',
    NGINX_ENVSUBST_TEMPLATE_SUFFIX: suffix = '.template',
    NGINX_ENVSUBST_OUTPUT_DIR: to = '/etc/nginx/conf.d',
    NGINX_ENVSUBST_FILTER: filter = '',
  } = process.env;
  if (!files.isDirectory(from)) return;
  if (!files.may(to, 2)) return say(`ERROR: ${from} exists, but ${to} is not writable`);
  const names = new Set(Object.keys(process.env).filter((name) => new BoundedRegExp(filter).test(name)));
  for (const template of filesBelow(process, from).filter((path) => path.endsWith(suffix))) {
    const output = `${to}/${template.slice(from.length + 1, -suffix.length)}`;
    for (let slash = output.indexOf('/', to.length + 1); slash > 0; slash = output.indexOf('/', slash + 1))
      if (!files.exists(output.slice(0, slash))) files.makeDirectory(output.slice(0, slash), 0o755);
    say(`Running envsubst on ${template} to ${output}`);
    files.write(output, substituteVariables(files.readText(template), process.env, names));
  }
};

const nothing: Script = () => {};
const OWN: Readonly<Record<string, Script>> = {
  '10-listen-on-ipv6-by-default.sh': listenOnIpv6,
  '15-local-resolvers.envsh': nothing,
  '20-envsubst-on-templates.sh': substituteTemplates,
  '30-tune-worker-processes.sh': nothing,
};
const OWN_TEXT = '#!/bin/sh\n';

/** The scripts as files of the image. What they do is done here, as long as nobody changed them. */
export const ENTRYPOINT_SCRIPTS: Readonly<Record<string, string>> = {
  '/docker-entrypoint.sh': entrypointText(
    `For nginx only: each executable *.sh of ${FOLDER} runs, by name; each *.envsh sets variables.`,
    'One of them fills in /etc/nginx/templates/*.template and writes the results to /etc/nginx/conf.d.',
  ),
  ...Object.fromEntries(Object.keys(OWN).map((name) => [`${FOLDER}/${name}`, OWN_TEXT])),
};

/** How many scripts have run, until the server starts. */
type StartUp = number | 'serving';

/** The image's entrypoint: scripts first, then what it was given. `site`: the server that the image comes with. models docker-nginx: docker-entrypoint.sh */
export function nginxEntrypoint(serve: Program, site: string): Program {
  return async (process) => {
    const command = process.argv.slice(1);
    if (command[0] !== 'nginx' && command[0] !== 'nginx-debug') return process.become(command, process);
    const say = (text: string): void =>
      process.env['NGINX_ENTRYPOINT_QUIET_LOGS'] ? undefined : process.print(`${text}\n`);
    const { progress } = process;
    const startServer = (): Promise<number> | number => {
      progress.save('serving' satisfies StartUp);
      process.argv = ['nginx:', 'master', 'process', ...command];
      return serve(process);
    };
    const done = progress.state<StartUp>() ?? 0;
    if (done === 'serving') return startServer();
    const found = filesBelow(process, FOLDER);
    if (found.length === 0) say(`/docker-entrypoint.sh: No files found in ${FOLDER}/, skipping configuration`);
    else {
      say(`/docker-entrypoint.sh: ${FOLDER}/ is not empty, will attempt to perform configuration`);
      say(`/docker-entrypoint.sh: Looking for shell scripts in ${FOLDER}/`);
      for (const [index, path] of found.entries()) {
        if (index < done) continue;
        progress.save(index satisfies StartUp);
        const status = await runScript(process, path, say, site);
        if (status !== 0) return status;
      }
      say('/docker-entrypoint.sh: Configuration complete; ready for start up');
    }
    return findsServer(process, '/docker-entrypoint.sh', 'nginx') ? startServer() : 127;
  };
}

async function runScript(process: Process, path: string, say: (text: string) => void, site: string): Promise<number> {
  const { files } = process.world;
  const name = path.split('/').pop()!;
  const tell = (text: string): void => say(`/docker-entrypoint.sh: ${text}`);
  const isSourced = name.endsWith('.envsh');
  if (!isSourced && !name.endsWith('.sh')) return (tell(`Ignoring ${path}`), 0);
  if (!files.may(path, 1)) return (tell(`Ignoring ${path}, not executable`), 0);
  tell(`${isSourced ? 'Sourcing' : 'Launching'} ${path}`);
  const own = OWN[name];
  if (own && files.readText(path) === OWN_TEXT) return (own(process, (text) => say(`${name}: ${text}`), site), 0);
  if (!isSourced)
    return process.world.spawn([path], {
      env: process.env,
      cwd: process.cwd,
      stdin: process.stdin,
      stdout: process.stdout,
      stderr: process.stderr,
      parent: process,
    }).exited;
  const shell = new Shell(process, 'dash', '/docker-entrypoint.sh');
  const status = await shell.runScript(files.readText(path));
  process.env = shell.variables.exported();
  return status;
}

/** Links are followed, so a mounted ConfigMap's files come once for each way to them. models `find -follow -type f | sort -V` */
function filesBelow({ world: { files } }: Process, folder: string): string[] {
  const walk = (path: string): string[] =>
    files.find(path) instanceof DirectoryNode || files.isDirectory(path)
      ? files.list(path).flatMap((name) => walk(`${path}/${name}`))
      : files.isFile(path)
        ? [path]
        : [];
  return walk(folder).sort();
}
