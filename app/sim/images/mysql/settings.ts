import { reportNotSimulated } from '../../linux/processes/not-simulated.ts';
import type { Process } from '../../linux/processes/process.ts';

const FILES = ['/etc/my.cnf', '/etc/mysql/my.cnf'];
const FOLDERS = ['/etc/my.cnf.d', '/etc/mysql/mariadb.conf.d', '/etc/mysql/conf.d'];
const REPLICATION = ['log-bin', 'relay-log', 'read-only', 'super-read-only'];
/** Settings that are obeyed, or values that hold anyway. */
const IN_EFFECT =
  /^((port|server-id|ignore-db-dir)=.*|datadir=\/var\/lib\/mysql\/?|user=mysql|bind-address=(\*|0\.0\.0\.0)|character-set-server=utf8mb4)$/;

/** The lines of an option file's sections for the server. */
function serverLines(text: string): string[] {
  const sections = text
    .split(/^(?=\s*\[)/m)
    .filter((section) => /^\s*\[(mysqld|server|mariadbd?|client-server)\b[^\]]*\]/.test(section));
  return sections.flatMap((section) => section.split('\n')).map((line) => line.replace(/\s#.*/s, ''));
}

/** The server's settings from mounted option files and then from its command line. */
export function settingsOf({ argv, world: { files } }: Process): Map<string, string> {
  const inFolders = FOLDERS.filter((folder) => files.isDirectory(folder)).flatMap((folder) =>
    files
      .list(folder)
      .filter((name) => name.endsWith('.cnf'))
      .sort()
      .map((name) => `${folder}/${name}`),
  );
  const lines = [...FILES, ...inFolders]
    .filter((path) => files.isFile(path))
    .flatMap((path) => serverLines(files.readText(path)));
  const settings = new Map<string, string>();
  for (const line of [...lines, ...argv.filter((word) => word.startsWith('--')).map((word) => word.slice(2))]) {
    const [, name, value = ''] = /^\s*([a-z][\w-]*)\s*(?:=\s*(.*?))?\s*$/.exec(line) ?? [];
    if (name) settings.set(name.replaceAll('_', '-'), value);
  }
  for (const word of argv.filter((one) => /^-[^-]/.test(one))) settings.set(word.slice(0, 2), '');
  return settings;
}

export function reportIgnoredSettings(process: Process): void {
  const settings = settingsOf(process);
  const report = (what: string, remedy: string): void =>
    process.error(`${reportNotSimulated(process, { kind: 'directive', what, remedy })}\n`);
  // Replicas start and answer, so without this a learner would look for a mistake in the manifests.
  if (REPLICATION.some((name) => settings.has(name)))
    report('MySQL replication', 'It has no effect here: each server keeps its own data. It needs a real cluster.');
  const ignored = [...settings].filter(
    ([name, value]) => !REPLICATION.includes(name) && !IN_EFFECT.test(`${name}=${value}`),
  );
  if (!/^(|(Etc\/)?UTC)$/.test(process.env['TZ'] ?? '')) ignored.push(['TZ', '']);
  for (const [name] of ignored) report(`the MySQL setting ${name}`, 'It has no effect here.');
}
