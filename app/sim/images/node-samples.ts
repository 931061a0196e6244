import { rfc3339 } from '../../base/clock/index.ts';
import { keptValue } from '../linux/processes/kept-memory.ts';
import type { Process } from '../linux/processes/process.ts';
import type { HttpRequest } from '../userland/http-server.ts';
import { httpDate } from '../userland/dates.ts';
import { image, PATH, tags, type Image } from './image.ts';
import { httpUntilTold, plain } from './until-told.ts';
import { debianFiles, DEBIAN_LINKS, SHARED_MODES } from './userlands.ts';
import { standInProgram } from './stand-in/program.ts';

/** `2026-01-01T08:00:00.000Z`, as JavaScript writes it. */
const isoTime = ({ world }: Process): string => rfc3339(world.clock.now()).replace(/(\.\d+)?Z$/, '.000Z');

interface NodeApp {
  /** The answer as an expression of JavaScript: what stands in its script. */
  readonly expression: string;
  readonly port: number;
  /** What it prints when it listens. */
  greeting(process: Process): string;
  /** Text of an answer; what it throws is an uncaught exception. */
  answer(process: Process, request: HttpRequest, remote: string): string;
}

/** Small HTTP servers on Node.js that courses and books deploy. They answer every path alike. */
function nodeApp({ port, greeting, answer }: NodeApp): (process: Process) => Promise<number> {
  return async (process) => {
    const [, script = ''] = process.argv;
    if (/^(-v|--version)$/.test(script)) return (process.print(`v${process.env['NODE_VERSION']}\n`), 0);
    if (!/^[^-]/.test(script)) return standInProgram(process);
    process.settle(32, 0.4);
    process.print(greeting(process));
    return httpUntilTold(process, port, (request, remote) => {
      try {
        return plain(answer(process, request, remote.split(':')[0]!), 200, {
          'Content-Type': 'text/plain',
          Date: httpDate(process.world.clock.now()),
        });
      } catch (error) {
        process.error(`Uncaught ${String(error)}\n\nNode.js v${process.env['NODE_VERSION']}\n`);
        process.end(1);
        return plain('', 500);
      }
    });
  };
}

/** Readable in the container, and true to what it does. */
const sourceOf = ({ port, expression }: NodeApp): string =>
  `const http = require('http');\nconst os = require('os');\n\nhttp.createServer((request, response) => {\n  response.setHeader('Content-Type', 'text/plain');\n  response.end(${expression});\n}).listen(${port});\n`;

function nodeImage(
  own: Pick<Image, 'repository' | 'tags'> & {
    readonly script: string;
    readonly directory: string;
    readonly node: string;
    readonly app: NodeApp;
  },
): Image {
  const { repository, tags: versions, script, directory, node, app } = own;
  return image({
    repository,
    tags: versions,
    command: ['node', script],
    env: { PATH, NODE_VERSION: node },
    workingDir: directory,
    files: {
      ...debianFiles([['node', 1000, '/home/node']]),
      [`${directory}/${script}`.replace('//', '/')]: sourceOf(app),
    },
    links: DEBIAN_LINKS,
    modes: SHARED_MODES,
    userland: 'debian',
    packages: ['curl', 'wget', 'procps'],
    programs: { node: nodeApp(app) },
  });
}

/** The tutorial «Learn Kubernetes Basics»: version 1, and the one that it updates to. */
function bootcamp(repository: string, version: number): Image {
  const requests = new WeakMap<Process, { value: number }>();
  return nodeImage({
    repository,
    tags: tags(`${version}`, 83_600_000, [`v${version}`]),
    script: 'server.js',
    directory: '/',
    node: '6.3.1',
    app: {
      port: 8080,
      expression: `'Hello Kubernetes bootcamp! | Running on: ' + os.hostname() + ' | v=${version}\\n'`,
      greeting: (process) =>
        `Kubernetes Bootcamp App Started At: ${isoTime(process)} | Running On:  ${process.world.hostname} \n\n`,
      answer(process) {
        const { world } = process;
        const counter = requests.get(process) ?? keptValue(process, 'bootcamp', 0);
        requests.set(process, counter);
        const count = ++counter.value;
        process.print(
          `Running On: ${world.hostname} | Total Requests: ${count} | App Uptime: ${(world.clock.now() - world.startedAt) / 1000} seconds | Log Time: ${isoTime(process)}\n`,
        );
        return `Hello Kubernetes bootcamp! | Running on: ${world.hostname} | v=${version}\n`;
      },
    },
  });
}

/** «Kubernetes in Action». */
const kubia = nodeImage({
  repository: 'docker.io/luksa/kubia',
  tags: { ...tags('1', 250_000_000, ['latest', 'v1']) },
  script: 'app.js',
  directory: '/',
  node: '7.10.1',
  app: {
    port: 8080,
    expression: `"You've hit " + os.hostname() + "\\n"`,
    greeting: () => 'Kubia server starting...\n',
    answer(process, _, remote) {
      process.print(`Received request from ::ffff:${remote}\n`);
      return `You've hit ${process.world.hostname}\n`;
    },
  },
});

/** The CKAD exercises of dgkanatsios. */
const simpleApp = nodeImage({
  repository: 'docker.io/dgkanatsios/simpleapp',
  tags: tags('1', 26_000_000, ['latest']),
  script: 'server.js',
  directory: '/usr/src/app',
  node: '8.9.4',
  app: {
    port: 8080,
    expression: "'Hello world from ' + os.hostname() + '\\n'",
    greeting: () => 'Running on http://0.0.0.0:8080\n',
    answer(process, _, remote) {
      process.print(`IP: ::ffff:${remote} on ${isoTime(process)}\n`);
      return `Hello world from ${process.world.hostname}\n`;
    },
  },
});

/** The crash courses for CKA and CKAD of bmuschko. */
const helloWorld = nodeImage({
  repository: 'docker.io/bmuschko/nodejs-hello-world',
  tags: tags('1.0.0', 352_000_000, ['latest', '1.0.0']),
  script: 'index.js',
  directory: '/usr/src/app',
  node: '12.22.12',
  app: {
    port: 3000,
    expression: "'Hello World\\n'",
    greeting: () => 'Magic happens on port 3000\n',
    answer: () => 'Hello World\n',
  },
});

const readConfig = nodeImage({
  repository: 'docker.io/bmuschko/nodejs-read-config',
  tags: tags('1.0.0', 352_000_000, ['latest', '1.0.0']),
  script: 'server.js',
  directory: '/usr/src/app',
  node: '12.22.12',
  app: {
    port: 8080,
    expression: "databaseUrl(JSON.parse(require('fs').readFileSync('/usr/shared/app/config.json')))",
    greeting: () => 'Server running at http://0.0.0.0:8080/\n',
    answer({ world: { files } }) {
      const path = '/usr/shared/app/config.json';
      if (!files.isFile(path)) throw new Error(`ENOENT: no such file or directory, open '${path}'`);
      const { dbConfig } = JSON.parse(new TextDecoder().decode(files.read(path))) as {
        dbConfig: { host: string; port: number; dbName: string };
      };
      return `Database URL: ${dbConfig.host}:${dbConfig.port}/${dbConfig.dbName}\n`;
    },
  },
});

export const nodeSamples: readonly Image[] = [
  bootcamp('gcr.io/google-samples/kubernetes-bootcamp', 1),
  bootcamp('docker.io/jocatalin/kubernetes-bootcamp', 2),
  kubia,
  simpleApp,
  helloWorld,
  readConfig,
];
