import { existsSync } from 'node:fs';
import path from 'node:path';

/**
 * How to run npm without a shell. On Windows `npm` is a .cmd file, which Node refuses to spawn.
 * @param {string[]} args
 * @returns {[command: string, args: string[]]}
 */
export function npmCommand(args) {
  const candidates = [
    process.env['npm_execpath'],
    path.join(path.dirname(process.execPath), 'node_modules/npm/bin/npm-cli.js'),
  ];
  const cli = candidates.find((file) => file?.endsWith('npm-cli.js') && existsSync(file));
  return cli ? [process.execPath, [cli, ...args]] : ['npm', args];
}

/** These override the user's settings for what is installed and where. Their registry, proxy and cache still apply. */
const INSTALL_FLAGS = [
  '--global=false',
  '--location=project',
  '--dry-run=false',
  '--package-lock-only=false',
  '--include=dev',
  '--include=optional',
  '--include=peer',
  '--legacy-peer-deps=false',
  '--engine-strict=false',
  '--install-strategy=hoisted',
  '--bin-links',
  `--os=${process.platform}`,
  `--cpu=${process.arch}`,
  '--ignore-scripts',
  '--no-audit',
  '--no-fund',
  '--loglevel=error',
];

/**
 * How to run `npm ci` or `npm install` with the same result for every user. No package's script runs.
 * @param {string[]} args
 * @param {import('node:child_process').SpawnOptions} options
 * @returns {[command: string, args: string[], options: import('node:child_process').SpawnOptions]}
 */
export function npmInstallCommand(args, options) {
  // `npm start` exports this setting from the user's .npmrc, and npm then refuses it as if it were a flag.
  const variables = Object.entries(options.env ?? process.env).filter(
    ([name]) => !/^npm_config_allow[_-]scripts$/i.test(name),
  );
  const env = { NODE_USE_SYSTEM_CA: '1', ...Object.fromEntries(variables) };
  return [...npmCommand([...args, ...INSTALL_FLAGS]), { ...options, env }];
}
