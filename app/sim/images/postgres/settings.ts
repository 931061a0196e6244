// The server's settings. Only its port has an effect here, so every other one is logged.
import { reportNotSimulated } from '../../linux/processes/not-simulated.ts';
import type { Process } from '../../linux/processes/process.ts';
import { DATA } from './roles.ts';

/** The image's variables that change a real server. */
const IGNORED_VARIABLES = ['POSTGRES_INITDB_ARGS', 'POSTGRES_INITDB_WALDIR'];

/** From files in the data directory, and then from `-c name=value`, `--name=value` or a letter such as `-p 5433`. */
export function settingsOf({ argv, env, world: { files } }: Process): Map<string, string> {
  const settings = new Map<string, string>();
  for (const name of ['postgresql.conf', 'postgresql.auto.conf']) {
    const path = `${env['PGDATA'] ?? DATA}/${name}`;
    const text = files.isFile(path) ? files.readText(path) : '';
    for (const [, setting, value] of text.matchAll(/^[ \t]*([\w.]+)[ \t=]+'?([^'#\r\n]*)/gm))
      settings.set(setting!.toLowerCase(), value!.trim());
  }
  const args = argv.slice(1).filter((word, at) => at > 0 || word.startsWith('-'));
  while (args.length > 0) {
    const [, option = '', attached = ''] = /^(--|-.)(.*)$/s.exec(args.shift()!) ?? [];
    if (option === '') continue;
    const value = attached || (args[0]?.startsWith('-') ? '' : (args.shift() ?? ''));
    const [name = '', ...rest] = value.split('=');
    if (option === '-c' || option === '--') settings.set(name.toLowerCase().replaceAll('-', '_'), rest.join('='));
    else settings.set(option === '-p' ? 'port' : option, value);
  }
  return settings;
}

export const portOf = (process: Process): number =>
  Number(settingsOf(process).get('port') ?? (process.env['PGPORT'] || 5432));

export function reportIgnoredSettings(process: Process): void {
  const { env, world } = process;
  const folder = env['PGDATA'] ?? DATA;
  const holdsAnyway = ([name, value]: [string, string]): boolean =>
    name === 'port' || (name === 'listen_addresses' && value === '*') || (name === '-D' && value === folder);
  const ignored = [
    ...[...settingsOf(process)].filter((setting) => !holdsAnyway(setting)).map(([name]) => name),
    ...IGNORED_VARIABLES.filter((name) => env[name]),
    ...(/^(|(Etc\/)?UTC)$/.test(env['TZ'] ?? '') ? [] : ['TZ']),
    ...(world.files.isFile(`${folder}/pg_hba.conf`) ? ['pg_hba.conf'] : []),
  ];
  for (const name of ignored) {
    const notice = {
      kind: 'directive',
      what: `the PostgreSQL setting ${name}`,
      remedy: 'It has no effect here.',
    } as const;
    process.error(`${reportNotSimulated(process, notice)}\n`);
  }
}
