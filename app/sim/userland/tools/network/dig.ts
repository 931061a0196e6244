import type { Answer, Packet, RecordType } from 'dns-packet';
import { ask, candidates, lookUp } from '../../../network/dns/resolver.ts';
import { isAddress } from '../../../network/network.ts';
import { dateParts } from '../../dates.ts';
import type { Process, Program } from '../../../linux/processes/process.ts';
import { resolverOf, reverseName } from './nslookup.ts';
import { notSimulatedOption } from '../real-flags.ts';
import { tool } from '../options.ts';
import { addressOf } from './addresses.ts';
import { noOptions } from '../options.ts';
import { NotSimulatedError } from '../../../linux/processes/not-simulated.ts';

const RCODES = ['NOERROR', 'FORMERR', 'SERVFAIL', 'NXDOMAIN', 'NOTIMP', 'REFUSED'];
/** The last ones change only how the question travels. */
const KNOWN_TO_DIG = /^(-[pxt4]|\+(short|search|nosearch|noall|answer|tcp|notcp|(time|timeout|tries|retry)=\d+))$/;

/** models bind9 bin/dig/dig.c: `dig [@server] [-x address] [name] [type] [+short] [+search] [+noall +answer]` */
export const dig: Program = async (process) => {
  const words = process.argv.slice(1);
  const options = new Set(words.filter((word) => word.startsWith('+')).map((word) => word.slice(1)));
  const other = words.find((word) => /^[-+]/.test(word) && !KNOWN_TO_DIG.test(word));
  if (other) throw notSimulatedOption(process, other);
  const server = words.find((word) => word.startsWith('@'))?.slice(1);
  const port = words.includes('-p') ? Number(words[words.indexOf('-p') + 1]) : 53;
  const plain = words.filter(
    (word, index) => !/^[+@-]/.test(word) && !['-p', '-x', '-t'].includes(words[index - 1] ?? ''),
  );
  const reverse = words.includes('-x') ? words[words.indexOf('-x') + 1] : undefined;
  const types = ['A', 'AAAA', 'SRV', 'PTR', 'TXT', 'CNAME', 'SOA', 'NS', 'MX', 'ANY'];
  const type = (
    reverse
      ? 'PTR'
      : (
          (words.includes('-t')
            ? words[words.indexOf('-t') + 1]
            : plain.find((word) => types.includes(word.toUpperCase()))) ?? 'A'
        ).toUpperCase()
  ) as RecordType;
  const name = reverse ? reverseName(reverse) : (plain.find((word) => !types.includes(word.toUpperCase())) ?? '.');
  const config = resolverOf(process);
  const host = server
    ? isAddress(server)
      ? server
      : (await process.world.network.resolve(server))[0]!
    : (config.servers[0] ?? '127.0.0.1');
  const names = options.has('search') ? candidates(name, config) : [name.replace(/\.$/, '')];
  const startedAt = process.world.clock.now();
  let packet: (Packet & { rcode: string }) | undefined;
  for (const candidate of names) {
    packet = await ask(
      process.world.network,
      process.world.clock,
      { host, port },
      { name: candidate, type },
      config.timeoutMs,
    ).catch(() => undefined);
    if (packet && (packet.answers ?? []).length > 0) break;
  }
  if (!packet) {
    process.print(
      `\n; <<>> DiG 9.18.33 <<>> ${words.join(' ')}\n;; global options: +cmd\n;; communications error to ${host}#${port}: timed out\n;; no servers could be reached\n`,
    );
    return 9;
  }
  if (options.has('short')) process.print((packet.answers ?? []).map((answer) => `${dataText(answer)}\n`).join(''));
  else
    process.print(
      options.has('noall')
        ? section(packet.answers)
        : fullText(process, words, packet, { host, port, took: process.world.clock.now() - startedAt }),
    );
  return 0;
};

function fullText(
  process: Process,
  words: readonly string[],
  packet: Packet & { rcode: string },
  { host, port, took }: { host: string; port: number; took: number },
): string {
  const counts = (items: readonly unknown[] | undefined): number => items?.length ?? 0;
  const flags = `qr${(packet as { flag_aa?: boolean }).flag_aa ? ' aa' : ''} rd ra`;
  const part = (title: string, items: readonly Answer[] | undefined): string =>
    counts(items) === 0 ? '' : `;; ${title} SECTION:\n${section(items)}\n`;
  const question = packet.questions?.[0];
  const { day, monthName, year, time, weekday } = dateParts(process.world.clock.now());
  return [
    `\n; <<>> DiG 9.18.33 <<>> ${words.join(' ')}\n;; global options: +cmd\n;; Got answer:\n`,
    `;; ->>HEADER<<- opcode: QUERY, status: ${packet.rcode}, id: ${packet.id ?? 0}\n;; flags: ${flags}; QUERY: 1, ANSWER: ${counts(packet.answers)}, AUTHORITY: ${counts(packet.authorities)}, ADDITIONAL: ${counts(packet.additionals)}\n\n`,
    `;; QUESTION SECTION:\n;${`${question?.name ?? ''}.`.padEnd(31)}\tIN\t${question?.type ?? ''}\n\n`,
    part('ANSWER', packet.answers),
    part('AUTHORITY', packet.authorities),
    part('ADDITIONAL', packet.additionals),
    `;; Query time: ${Math.round(took)} msec\n;; SERVER: ${host}#${port}(${host}) (UDP)\n;; WHEN: ${weekday} ${monthName} ${day} ${time} UTC ${year}\n;; MSG SIZE  rcvd: ${60 + 40 * counts(packet.answers)}\n\n`,
  ].join('');
}

function section(answers: readonly Answer[] | undefined): string {
  return (answers ?? [])
    .map(
      (answer) =>
        `${`${answer.name}.`.padEnd(24)}${answer.name.length < 22 ? '' : '\t'}${(answer as { ttl?: number }).ttl ?? 0}\tIN\t${answer.type}\t${dataText(answer)}\n`,
    )
    .join('');
}

function dataText(answer: Answer): string {
  switch (answer.type) {
    case 'SRV':
      return `${answer.data.priority ?? 0} ${answer.data.weight ?? 0} ${answer.data.port} ${answer.data.target}.`;
    case 'CNAME':
    case 'PTR':
    case 'NS':
      return `${answer.data}.`;
    case 'TXT':
      return JSON.stringify(String(answer.data));
    case 'SOA':
      return `${answer.data.mname}. ${answer.data.rname}. ${answer.data.serial} ${answer.data.refresh} ${answer.data.retry} ${answer.data.expire} ${answer.data.minimum}`;
    default:
      return String((answer as { data?: unknown }).data ?? '');
  }
}

/** How `host` words each type of record. */
const HOST_PHRASES: Readonly<Record<string, string>> = {
  A: 'has address',
  AAAA: 'has IPv6 address',
  CNAME: 'is an alias for',
  NS: 'name server',
  PTR: 'domain name pointer',
  SOA: 'has SOA record',
  SRV: 'has SRV record',
  TXT: 'descriptive text',
};

/** `host [-t TYPE] NAME [SERVER]`. models bind9 bin/dig/host.c */
export const host = tool('t:', async (process, given) => {
  const [name = '', named] = given.rest;
  const type = given.value('t')?.toUpperCase() ?? (isAddress(name) ? 'PTR' : 'A');
  if (!Object.hasOwn(HOST_PHRASES, type)) throw notSimulatedOption(process, `-t ${type}`);
  const config = resolverOf(process);
  const { network, clock } = process.world;
  const server = named === undefined ? (config.servers[0] ?? '127.0.0.1') : await addressOf(process, named);
  let rcode = 'NXDOMAIN';
  for (const candidate of isAddress(name) ? [reverseName(name)] : candidates(name, config)) {
    const question = { name: candidate, type: type as RecordType };
    const packet = await ask(network, clock, { host: server }, question, config.timeoutMs).catch(() => undefined);
    if (!packet) return (process.print(';; connection timed out; no servers could be reached\n\n'), 1);
    ({ rcode } = packet);
    if (rcode !== 'NOERROR') continue;
    const lines = (packet.answers ?? []).map((one) => `${one.name} ${HOST_PHRASES[one.type]} ${dataText(one)}\n`);
    return (process.print(lines.join('') || `${candidate} has no ${type} record\n`), 0);
  }
  process.print(`Host ${name} not found: ${RCODES.indexOf(rcode)}(${rcode})\n`);
  return 1;
});

/** The lines of /etc/passwd or /etc/group with these names or numbers, or all. */
function printAccounts(process: Process, file: string, keys: readonly string[]): number {
  const lines = process.world.files.readText(file).split('\n').filter(Boolean);
  const lineOf = (key: string): string | undefined =>
    lines.find((line) => line.split(':')[/^\d+$/.test(key) ? 2 : 0] === key);
  const found = keys.length > 0 ? keys.map(lineOf) : lines;
  for (const line of found) if (line !== undefined) process.print(`${line}\n`);
  return found.includes(undefined) ? 2 : 0;
}

/** `getent hosts NAME`, `getent passwd|group [KEY]` */
export const getent = noOptions(async (process) => {
  const [, database, ...names] = process.argv;
  if (database === 'passwd' || database === 'group') return printAccounts(process, `/etc/${database}`, names);
  if (!/^(hosts|ahosts|ahostsv4)$/.test(database ?? '') || names.length === 0)
    throw new NotSimulatedError('tool', process.argv.join(' '), 'Use getent hosts NAME, passwd or group.');
  let missing = false;
  for (const name of names) {
    try {
      const { files, network, clock } = process.world;
      const read = (path: string): string => (files.isFile(path) ? files.readText(path) : '');
      // A node's resolver also knows the other nodes.
      const { canonical, addresses } = process.world.machine.kernel
        ? { canonical: name, addresses: await network.resolve(name) }
        : await lookUp(network, clock, { hosts: read('/etc/hosts'), resolvConf: read('/etc/resolv.conf') }, name);
      process.world.appRecord?.endCall({ host: name }, false);
      for (const address of addresses)
        process.print(
          database === 'hosts'
            ? `${address.padEnd(15)} ${canonical}\n`
            : ['STREAM', 'DGRAM', 'RAW']
                .map((type, index) => `${address.padEnd(15)} ${type.padEnd(6)}${index === 0 ? ` ${canonical}` : ''}\n`)
                .join(''),
        );
    } catch {
      process.world.appRecord?.endCall({ host: name }, true);
      missing = true;
    }
  }
  return missing ? 2 : 0;
});
