// Records the API of a real cluster into ORRERY_RECORDINGS. `npm run record` starts it, after the user has agreed.
//   tsx record.ts KUBECONFIG-AS-JSON PROGRESS-FILE
// Each finished part adds a line to the progress file, and is not recorded again.
import { appendFileSync, readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { recordBootstrap } from './bootstrap.ts';
import { recordDefaults, recordStrategies } from './defaults.ts';
import { recordDiscovery, recordOpenApi, recordTables } from './documents.ts';
import { recordAnswers, recordErrors, recordSequences } from './exchanges.ts';
import { pullImages } from './pull-images.ts';
import { RecordingClient } from './recording-client.ts';
import { recordWatches } from './watches.ts';

interface Kubeconfig {
  readonly clusters: [{ cluster: Record<string, string> }];
  readonly users: [{ user: Record<string, string> }];
}

/** The parts that only read come first, while the cluster is untouched. Strategies and errors read the new defaults. */
const PARTS: Readonly<Record<string, (client: RecordingClient) => Promise<void>>> = {
  discovery: recordDiscovery,
  openapi: recordOpenApi,
  tables: recordTables,
  bootstrap: recordBootstrap,
  watches: recordWatches,
  defaults: recordDefaults,
  strategies: recordStrategies,
  sequences: recordSequences,
  answers: recordAnswers,
  errors: recordErrors,
};

function connect(file: string): RecordingClient {
  const { clusters, users } = JSON.parse(readFileSync(file, 'utf8')) as Kubeconfig;
  const [{ cluster }, { user }] = [clusters[0], users[0]];
  const pem = (data = ''): string => Buffer.from(data, 'base64').toString('utf8');
  const authority = { certificate: pem(cluster['certificate-authority-data']) };
  const admin = { certificate: pem(user['client-certificate-data']), key: pem(user['client-key-data']) };
  return new RecordingClient(cluster['server']!, { authority, admin }, sleep);
}

const [kubeconfig, progress] = process.argv.slice(2);
if (!kubeconfig || !progress || !process.env['ORRERY_RECORDINGS'])
  throw new Error('Start this through `npm run record`.');
const client = connect(kubeconfig);
// What a part left behind would change the answers when it is recorded again.
process.on('SIGINT', () => client.interrupt());
const finished = readFileSync(progress, 'utf8').split('\n');
try {
  for (const [name, record] of Object.entries(PARTS)) {
    // Also when that part is finished, because a recording may go on with a new cluster.
    if (record === recordWatches) {
      console.log('Pulling the images onto the workers …');
      await pullImages(client).finally(() => client.removeAll());
    }
    if (finished.includes(name)) continue;
    console.log(`Recording ${name} …`);
    await record(client).finally(() => client.removeAll());
    appendFileSync(progress, `${name}\n`);
  }
} catch (error) {
  console.error((error as Error).message);
  process.exitCode = 1;
} finally {
  client.close();
}
