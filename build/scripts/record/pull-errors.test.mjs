import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { runner } from '../conformance.mjs';
import { capture } from '../run.mjs';

const TRANSCRIPT = `$ echo 'failed to resolve reference "web:v2": web:v2: not found'
failed to resolve image: web:v2: not found
$ echo 'failed to resolve reference "web:v2": pull access denied'
failed to resolve image: web:v2: not found
`;

it.skipIf(process.platform !== 'linux')('both wordings of a failed pull are equal if the reason is', async () => {
  const folder = mkdtempSync(path.join(tmpdir(), 'orrery-pull-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const [transcript, kubectl, report] = ['pull.console', 'kubectl', 'report.json'].map((name) =>
    path.join(folder, name),
  );
  writeFileSync(transcript, TRANSCRIPT);
  // The runner's own set-up calls it, and this transcript needs no cluster.
  writeFileSync(kubectl, '#!/bin/sh\n', { mode: 0o755 });
  const flags = ['--kubeconfig', '/dev/null', '--kubectl', kubectl, '--report', report];
  await capture(process.execPath, [runner, 'replay', ...flags, transcript]);
  expect(JSON.parse(readFileSync(report, 'utf8'))).toMatchObject([{ equal: true }, { equal: false }]);
});
