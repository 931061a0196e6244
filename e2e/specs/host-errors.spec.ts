import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, test } from '../fixtures/app.ts';

/** The cluster host as it is built, which also fails as soon as a file in the data folder tells it to. */
const failingHost = (data: string): string => `
const { existsSync, rmSync } = require('node:fs');
const isTold = (name) => existsSync(${JSON.stringify(data)} + '/' + name) && !rmSync(${JSON.stringify(data)} + '/' + name);
setInterval(() => {
  if (isTold('reject')) Promise.reject(new Error('planted rejection'));
  if (isTold('throw')) throw new Error('planted exception');
}, 100);
require(process.argv.at(-1));
`;

test('an error in the cluster host is shown, and would fail any test', { tag: '@landing' }, async ({ orrery }) => {
  const { app, window } = await orrery.startAtHome();
  const program = path.join(orrery.data, 'failing-host.cjs');
  writeFileSync(program, failingHost(orrery.data));
  orrery.allowErrors(/Orrery cluster ended/);
  await app.evaluate(({ app, utilityProcess }, program) => {
    const fork = utilityProcess.fork.bind(utilityProcess);
    utilityProcess.fork = (file, args, options) =>
      options?.serviceName === 'Orrery cluster' ? fork(program, [file], options) : fork(file, args, options);
    process.kill(app.getAppMetrics().find(({ name }) => name === 'Orrery cluster')!.pid, 'SIGKILL');
  }, program);

  const rejection = '[error] Orrery cluster: Unhandled rejection: Error: planted rejection';
  writeFileSync(path.join(orrery.data, 'reject'), '');
  await expect(window.notice('Something went wrong')).toContainText('This is a fault in Orrery.');
  await expect.poll(() => orrery.loggedErrors()).toEqual([rejection]);

  const exception = '[error] Orrery cluster: Uncaught exception: Error: planted exception';
  writeFileSync(path.join(orrery.data, 'throw'), '');
  await expect.poll(() => orrery.loggedErrors()).toEqual([rejection, exception]);
  orrery.allowErrors(/planted/);
});
