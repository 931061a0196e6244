import { execFile } from 'node:child_process';
import path from 'node:path';
import { app } from 'electron';
import type { Requests } from '../../contracts/ipc/index.ts';

type Result = Requests['app:self-test'][1];

let running: Promise<Result> | undefined;

/** Tests a second instance of this app. A request during a test gets that test's result. */
export function runSelfTest(root: string): Promise<Result> {
  const args = [
    path.join(root, 'out/hosts/self-test.mjs'),
    process.execPath,
    ...(app.isPackaged ? [] : [root]),
    ...(app.commandLine.hasSwitch('no-sandbox') ? ['--no-sandbox'] : []),
  ];
  const env = { ...process.env, ELECTRON_RUN_AS_NODE: '1' };
  running ??= new Promise<Result>((resolve) => {
    execFile(process.execPath, args, { env }, (error, output) => {
      resolve({ hasPassed: !error, output: output || (error?.message ?? '') });
    });
  }).finally(() => (running = undefined));
  return running;
}
