import type { Etcd } from '../../../etcd/etcd.ts';
import { etcdLogOf } from '../../../linux/processes/process-log.ts';
import { memberId } from '../member-id.ts';
import { snapshotBytes } from '../snapshot-file.ts';
import {
  BAD_ARGUMENTS,
  clientUrl,
  CommandError,
  peerUrl,
  retrying,
  STORAGE_VERSION,
  tookText,
  type Call,
  type Command,
  VERSION,
} from './call.ts';
import { CLUSTER_ID, headerOf, memberNumber, printJson, wantsJson } from './json.ts';
import { sizeOf, table } from './print.ts';
import { additionProblem, removalProblem } from './reconfiguration.ts';

function memberList(call: Call): number {
  const {
    process,
    etcd: { members },
    flags,
  } = call;
  const rows = members.list.map(({ name, isStarted, isLearner }) => [
    memberId(name),
    isStarted ? 'started' : 'unstarted',
    isStarted ? name : '',
    peerUrl(call, name),
    isStarted ? clientUrl(call, name) : '',
    String(isLearner),
  ]);
  if (flags.get('write-out') === 'table')
    table(process, [['ID', 'STATUS', 'NAME', 'PEER ADDRS', 'CLIENT ADDRS', 'IS LEARNER'], ...rows]);
  else if (wantsJson(call))
    printJson(call, {
      header: headerOf(call, undefined),
      members: rows.map(([id, , name, peers, clients]) => ({
        ID: BigInt(`0x${id}`),
        name,
        peerURLs: [peers],
        clientURLs: [clients],
      })),
    });
  else for (const row of rows) process.print(`${row.join(', ')}\n`);
  return 0;
}

function memberOf({ args: [text], etcd: { members } }: Call): string {
  if (text === undefined) throw new CommandError('member ID is not provided', BAD_ARGUMENTS);
  if (!/^[0-9a-f]{1,16}$/i.test(text))
    throw new CommandError(
      `bad member ID arg (strconv.ParseUint: parsing ${JSON.stringify(text)}: invalid syntax), expecting ID in Hex`,
      BAD_ARGUMENTS,
    );
  const found = members.list.find(({ name }) => memberId(name) === text.toLowerCase().padStart(16, '0'));
  if (!found) throw new CommandError('etcdserver: member not found');
  return found.name;
}

function memberRemove(call: Call): number {
  const {
    process,
    etcd: { members },
  } = call;
  const name = memberOf(call);
  const problem = removalProblem(members, name);
  if (problem) throw new CommandError(problem);
  members.remove(name);
  return (process.print(`Member ${memberId(name)} removed from cluster ${CLUSTER_ID}\n`), 0);
}

/** Only a machine that was a member before can be one again: the others have no etcd. */
function memberAdd(call: Call): number {
  const {
    process,
    etcd: { members, switches },
    flags,
    args: [given],
  } = call;
  const peers = flags.get('peer-urls');
  if (given === undefined) throw new CommandError('member name not provided', BAD_ARGUMENTS);
  if (!peers) throw new CommandError('member peer urls not provided', BAD_ARGUMENTS);
  const problem = additionProblem(members);
  if (problem) throw new CommandError(problem);
  if (members.list.some(({ name }) => peerUrl(call, name) === peers))
    throw new CommandError('etcdserver: Peer URLs already exists');
  const name = switches.find((one) => peerUrl(call, one.name) === peers)?.name;
  if (name === undefined)
    throw new CommandError(
      `no machine of this cluster could be a member at ${peers}: those that can be are ${switches.map((one) => peerUrl(call, one.name)).join(', ')}`,
    );
  members.add(name);
  const all = members.list.map((one) => `${one.name}=${peerUrl(call, one.name)}`).join(',');
  process.print(
    `Member ${memberId(name)} added to cluster ${CLUSTER_ID}\n\nETCD_NAME="${given}"\nETCD_INITIAL_CLUSTER="${all}"\nETCD_INITIAL_ADVERTISE_PEER_URLS="${peers}"\nETCD_INITIAL_CLUSTER_STATE="existing"\n`,
  );
  return 0;
}

function moveLeader(call: Call): number {
  const {
    process,
    etcd: { members },
    endpoints,
    args,
  } = call;
  if (args.length !== 1) throw new CommandError('move-leader command needs 1 argument', BAD_ARGUMENTS);
  const leader = endpoints
    .map((endpoint) => call.reach(endpoint).member)
    .find((member) => member !== undefined && member === members.leader);
  if (leader === undefined)
    throw new CommandError(`no leader endpoint given at [${endpoints.join(' ')}]`, BAD_ARGUMENTS);
  const target = memberOf(call);
  if (!members.hasLeader(target))
    throw new CommandError('etcdserver: request timed out, possibly due to previous leader failure');
  members.moveLeader(target);
  return (process.print(`Leadership transferred from ${memberId(leader)} to ${memberId(target)}\n`), 0);
}

/** Those that were named, or all that are on the list of members. */
const asked = (call: Call): readonly string[] =>
  call.flags.has('cluster') ? call.etcd.members.list.map(({ name }) => clientUrl(call, name)) : call.endpoints;

async function endpointHealth(call: Call): Promise<number> {
  const { process, etcd, flags } = call;
  const noQuorum = 'rpc error: code = DeadlineExceeded desc = context deadline exceeded';
  const warnings: string[] = [];
  const results = asked(call).map((endpoint) => {
    const reached = call.reach(endpoint);
    const problem = reached.problem ?? (etcd.members.hasLeader(reached.member ?? '') ? undefined : noQuorum);
    if (problem) warnings.push(retrying(process, endpoint, problem));
    const error = problem ? 'context deadline exceeded' : etcd.alarm && `Active Alarm(s): ${etcd.alarm} `;
    return { endpoint, health: !error, took: problem ? '5.000s' : tookText(process), error };
  });
  if (warnings.length > 0) await process.sleep(5_000);
  for (const warning of warnings) process.error(warning);
  const rows = results.map(({ endpoint, health, took, error = '' }) => [endpoint, String(health), took, error]);
  if (wantsJson(call)) printJson(call, results);
  else if (flags.get('write-out') === 'table') table(process, [['ENDPOINT', 'HEALTH', 'TOOK', 'ERROR'], ...rows]);
  else
    for (const { endpoint, took, error } of results) {
      if (error) process.error(`${endpoint} is unhealthy: failed to commit proposal: ${error}\n`);
      else process.print(`${endpoint} is healthy: successfully committed proposal: took = ${took}\n`);
    }
  return results.every(({ health }) => health) ? 0 : (process.error('Error: unhealthy cluster\n'), 1);
}

async function endpointStatus(call: Call): Promise<number> {
  const { process, etcd, flags } = call;
  const { leader, term, list } = etcd.members;
  const rows: string[][] = [];
  const statuses: object[] = [];
  let code = 0;
  for (const endpoint of asked(call)) {
    const { member, problem } = call.reach(endpoint);
    if (member === undefined) {
      await process.sleep(5_000);
      process.error(
        `${retrying(process, endpoint, problem)}Failed to get the status of endpoint ${endpoint} (context deadline exceeded)\n`,
      );
      code = 1;
      continue;
    }
    const revision = String(list.find(({ name }) => name === member)!.revision);
    const trouble = [
      ...(etcd.members.hasLeader(member) ? [] : ['etcdserver: no leader']),
      ...(etcd.alarm ? [`memberID:${memberNumber(member)} alarm:${etcd.alarm} `] : []),
    ];
    statuses.push({ Endpoint: endpoint, Status: statusJson(call, member, Number(revision), trouble) });
    rows.push([
      endpoint,
      memberId(member),
      VERSION,
      STORAGE_VERSION,
      sizeOf(etcd.databaseBytes),
      sizeOf(etcd.usedBytes),
      `${Math.floor(100 * (1 - etcd.usedBytes / etcd.databaseBytes))}%`,
      etcd.quotaBytes === 2 * 1024 ** 3 ? '0 B' : sizeOf(etcd.quotaBytes),
      String(member === leader),
      'false',
      String(term),
      revision,
      revision,
      trouble.join(', '),
      '',
      'false',
    ]);
  }
  if (wantsJson(call)) printJson(call, statuses);
  else if (flags.get('write-out') === 'table')
    table(process, [
      [
        'ENDPOINT',
        'ID',
        'VERSION',
        'STORAGE VERSION',
        'DB SIZE',
        'IN USE',
        'PERCENTAGE NOT IN USE',
        'QUOTA',
        'IS LEADER',
        'IS LEARNER',
        'RAFT TERM',
        'RAFT INDEX',
        'RAFT APPLIED INDEX',
        'ERRORS',
        'DOWNGRADE TARGET VERSION',
        'DOWNGRADE ENABLED',
      ],
      ...rows,
    ]);
  else for (const row of rows) process.print(`${row.join(', ')}\n`);
  return code;
}

function statusJson(call: Call, member: string, revision: number, errors: readonly string[]): object {
  const { members, databaseBytes, usedBytes, quotaBytes } = call.etcd;
  return {
    header: headerOf(call, revision, member),
    version: VERSION,
    dbSize: databaseBytes,
    leader: members.leader && members.hasLeader(member) ? memberNumber(members.leader) : undefined,
    raftIndex: revision,
    raftTerm: members.term,
    raftAppliedIndex: revision,
    errors: errors.length > 0 ? errors : undefined,
    dbSizeInUse: usedBytes,
    storageVersion: STORAGE_VERSION,
    dbSizeQuota: quotaBytes,
  };
}

function printAlarms(call: Call): void {
  const { process, etcd } = call;
  if (!wantsJson(call)) return process.print(alarmLines(etcd));
  const alarms = etcd.alarm && etcd.members.list.map(({ name }) => ({ memberID: memberNumber(name), alarm: 1 }));
  printJson(call, { header: headerOf(call, etcd.revision), alarms });
}

function alarmLines({ members, alarm }: Etcd): string {
  return alarm ? members.list.map(({ name }) => `memberID:${memberNumber(name)} alarm:${alarm} \n`).join('') : '';
}

function compact({ process, etcd, args: [text] }: Call): number {
  if (text === undefined) throw new CommandError('compaction command needs 1 argument', BAD_ARGUMENTS);
  if (!/^\d+$/.test(text)) throw new CommandError(`strconv.ParseInt: parsing ${JSON.stringify(text)}: invalid syntax`);
  etcd.compact(Number(text));
  return (process.print(`compacted revision ${text}\n`), 0);
}

function defrag(call: Call): number {
  const { process, etcd } = call;
  let code = 0;
  for (const endpoint of asked(call)) {
    if (call.reach(endpoint).member !== undefined) {
      etcd.defragment();
      process.print(`Finished defragmenting etcd member[${endpoint}]. took ${tookText(process, 15, 40)}\n`);
    } else
      code =
        (process.error(
          `Failed to defragment etcd member[${endpoint}]. took 5.000${Math.floor(process.world.random.next() * 900 + 100)}s. (context deadline exceeded)\n`,
        ),
        1);
  }
  return code;
}

/** The file holds all keys and values as that member has them, even if it is behind. */
function snapshotSave(call: Call): number {
  const { process, etcd, endpoints } = call;
  const [file] = call.args;
  if (file === undefined) throw new CommandError('snapshot save expects one argument', BAD_ARGUMENTS);
  if (endpoints.length > 1)
    throw new CommandError(
      `snapshot must be requested to one selected node, not multiple [${endpoints.join(' ')}]`,
      BAD_ARGUMENTS,
    );
  const path = file.startsWith('/') ? file : `${process.cwd}/${file}`;
  if (!process.world.files.isDirectory(`${path.slice(0, path.lastIndexOf('/'))}/`))
    throw new CommandError(`could not open ${file}.part (open ${file}.part: no such file or directory)`, 5);
  const bytes = snapshotBytes(etcd.contentOf(call.reach(endpoints[0]!).member!));
  etcdLogOf(process).info('snapshot/v3_snapshot.go:83', 'created temporary db file', { path: `${file}.part` });
  etcdLogOf(process).info('snapshot/v3_snapshot.go:96', 'fetching snapshot', { endpoint: endpoints[0] });
  process.world.files.write(path, bytes);
  etcdLogOf(process).info('snapshot/v3_snapshot.go:111', 'fetched snapshot', {
    endpoint: endpoints[0],
    size: sizeOf(bytes.length),
    took: tookText(process, 30, 60),
    'etcd-version': STORAGE_VERSION,
  });
  etcdLogOf(process).info('snapshot/v3_snapshot.go:121', 'saved', { path: file });
  process.print(`Snapshot saved at ${file}\nServer version ${STORAGE_VERSION}\n`);
  return 0;
}

export const clusterCommands: Readonly<Record<string, Command>> = {
  'member list': { needs: 'quorum', hasJson: true, run: memberList },
  'member remove': { needs: 'quorum', run: memberRemove },
  'member add': { needs: 'quorum', run: memberAdd },
  'move-leader': { needs: 'quorum', run: moveLeader },
  'endpoint status': { needs: 'each', hasJson: true, run: endpointStatus },
  'endpoint health': { needs: 'each', hasJson: true, run: endpointHealth },
  'alarm list': { needs: 'quorum', hasJson: true, run: (call) => (printAlarms(call), 0) },
  'alarm disarm': {
    needs: 'quorum',
    hasJson: true,
    run(call) {
      printAlarms(call);
      call.etcd.alarm = undefined;
      return 0;
    },
  },
  'auth status': {
    needs: 'quorum',
    run: ({ process }) => (process.print('Authentication Status: false\nAuthRevision: 1\n'), 0),
  },
  compact: { needs: 'quorum', hasJson: true, run: compact },
  compaction: { needs: 'quorum', hasJson: true, run: compact },
  defrag: { needs: 'each', hasJson: true, run: defrag },
  'snapshot save': { needs: 'member', hasJson: true, run: snapshotSave },
};
