#!/usr/bin/env node
// npm run record -- FOLDER --kubeconfig FILE --context NAME [--transcripts PATTERNS] [--yes]
//
// Records a real cluster into FOLDER, and lists where the simulator differs. Ends with 1 if it differs anywhere.
// It changes the cluster, so create one for it. It says what it will do there, and asks before it starts.
// After Ctrl+C it cleans up, and the same command goes on where it stopped.
//
//   --transcripts   record or compare only those whose name contains one of these, such as api/,runtime/exec; or none
//   --yes           do not ask
//   --compare       name no cluster, and compare the simulator with the recording in FOLDER again
import {
  copyFileSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { createInterface } from 'node:readline/promises';
import { readArguments } from '../arguments.mjs';
import { bootstrap } from '../bootstrap.mjs';
import { GROUPS, runner, transcriptsOf } from '../conformance.mjs';
import { fail } from '../fail.mjs';
import { tools } from '../paths.mjs';
import { run } from '../run.mjs';
import { ensureKubectl } from '../setup/programs.mjs';
import { compare } from './compare.mjs';
import { announcement, inspect, namedCluster } from './target.mjs';

/** npm starts a script in the repository, wherever the user is. @param {string} name */
const fromUser = (name) => path.resolve(process.env['INIT_CWD'] ?? '.', name);

/** @param {string} patterns @returns {string[]} files */
function chosenTranscripts(patterns) {
  if (patterns === 'none') return [];
  if (process.platform !== 'linux') throw new Error('Transcripts need Linux. Add --transcripts none.');
  const files = patterns.split(',').flatMap((pattern) => {
    const found = Object.keys(GROUPS).flatMap((group) => transcriptsOf(group, pattern));
    if (found.length === 0) throw new Error(`No transcript's name contains "${pattern}".`);
    return found;
  });
  return [...new Set(files)];
}

async function askToGoOn() {
  if (!process.stdin.isTTY) throw new Error('Nothing was changed. Add --yes to go on.');
  const terminal = createInterface(process.stdin, process.stdout);
  const answer = await terminal.question('Go on? [y/N] ');
  terminal.close();
  if (!/^y(es)?$/i.test(answer.trim())) throw new Error('Nothing was changed.');
}

/** From now on Ctrl+C does not end this process, which has to wait until the cluster is clean. @returns {AbortSignal} */
function deferInterruption() {
  const interruption = new AbortController();
  process.on('SIGINT', () => {
    if (!interruption.signal.aborted) console.log('\nStopping as soon as the cluster is clean again …');
    interruption.abort();
  });
  return interruption.signal;
}

/** The runner overwrites the outputs in a transcript, so it gets copies.
 * @param {readonly string[]} files @param {string} folder @param {string} kubeconfig @param {string} kubectl
 * @param {AbortSignal} interruption */
async function recordTranscripts(files, folder, kubeconfig, kubectl, interruption) {
  const env = { ...process.env, PATH: `${tools}${path.delimiter}${process.env['PATH']}` };
  for (const file of files) {
    const copy = path.join(folder, 'conformance/transcripts', ...file.split(path.sep).slice(-2));
    if (existsSync(copy)) continue;
    interruption.throwIfAborted();
    const draft = path.join(path.dirname(kubeconfig), path.basename(file));
    copyFileSync(file, draft);
    console.log(`Recording ${path.basename(file)} …`);
    const args = [runner, 'record', '--kubeconfig', kubeconfig, '--kubectl', kubectl, draft];
    // Detached, so that Ctrl+C does not reach it: a transcript's last commands undo its taints and labels.
    await run(process.execPath, args, { env, detached: true, stdio: ['ignore', 'ignore', 'inherit'] });
    mkdirSync(path.dirname(copy), { recursive: true });
    copyFileSync(draft, copy);
  }
}

/** @param {string} folder @param {{ kubeconfig?: string, context?: string, transcripts: string, yes: boolean }} flags */
async function record(folder, { kubeconfig, context, transcripts, yes }) {
  if (!kubeconfig || !context) throw new Error('Name the cluster with both --kubeconfig FILE and --context NAME.');
  // It exists while a recording is unfinished, and begins with the cluster's version.
  const progress = path.join(folder, 'unfinished.txt');
  if (existsSync(folder) && readdirSync(folder).length > 0 && !existsSync(progress))
    throw new Error(`${folder} is not empty.`);
  const files = chosenTranscripts(transcripts);
  await bootstrap({ withTools: true });
  const { kubectl } = await ensureKubectl();
  const config = await namedCluster(kubectl, fromUser(kubeconfig), context);
  const scratch = mkdtempSync(path.join(tmpdir(), 'orrery-record-'));
  process.once('exit', () => rmSync(scratch, { recursive: true, force: true }));
  const exitAtOnce = () => process.exit(130);
  process.once('SIGINT', exitAtOnce);
  // It holds this context alone, so no later command can reach another.
  const single = path.join(scratch, 'kubeconfig');
  writeFileSync(single, JSON.stringify(config), { mode: 0o600 });
  const contents = await inspect(kubectl, single);
  const begunOn = existsSync(progress) ? readFileSync(progress, 'utf8').split('\n')[0] : contents.version;
  if (begunOn !== contents.version) throw new Error(`${folder} holds part of a recording of Kubernetes ${begunOn}.`);
  console.log(announcement(config, contents, files.length));
  if (!yes) await askToGoOn();
  mkdirSync(folder, { recursive: true });
  if (!existsSync(progress)) writeFileSync(progress, `${contents.version}\n`);
  const interruption = deferInterruption();
  process.off('SIGINT', exitAtOnce);
  try {
    await run(process.execPath, ['--import', 'tsx', 'app/sim/facts/recorder/record.ts', single, progress], {
      env: { ...process.env, ORRERY_RECORDINGS: folder },
    });
    await recordTranscripts(files, folder, single, kubectl, interruption);
    interruption.throwIfAborted();
  } catch (cause) {
    throw new Error('The recording is unfinished. The same command goes on where it stopped.', { cause });
  }
  process.prependOnceListener('SIGINT', exitAtOnce);
  rmSync(progress);
  console.log('The recording is complete, and the cluster is no longer needed.');
}

async function main() {
  const { values, positionals } = readArguments(import.meta.url, {
    options: {
      kubeconfig: { type: 'string' },
      context: { type: 'string' },
      transcripts: { type: 'string', default: '' },
      yes: { type: 'boolean', default: false },
      compare: { type: 'boolean', default: false },
    },
    most: 1,
  });
  if (!positionals[0]) throw new Error('Name a folder for the recording. --help shows how.');
  const folder = fromUser(positionals[0]);
  const options = /** @type {Parameters<typeof record>[1] & { compare: boolean }} */ (values);
  if (!options.compare) await record(folder, options);
  if (!(await compare(folder, chosenTranscripts(options.transcripts)))) process.exitCode = 1;
}

await main().catch(fail);
