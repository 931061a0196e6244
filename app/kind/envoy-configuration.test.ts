import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { COPY_OR_RESTORE } from './envoy-configuration.ts';

const AFTER_START = 'resources: []';
const configured = (name: string): string => `resources:\n- "@type": example\n  name: ${name}\n`;

it.skipIf(process.platform === 'win32').each(['cds.yaml', 'lds.yaml'])(
  'restores the latest %s after each start',
  (name) => {
    const folder = mkdtempSync(path.join(tmpdir(), 'orrery-envoy-'));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    const runOn = (text: string): string => {
      writeFileSync(path.join(folder, name), text);
      execFileSync('sh', ['-c', COPY_OR_RESTORE], { cwd: folder });
      return readFileSync(path.join(folder, name), 'utf8');
    };
    expect(runOn(AFTER_START)).toBe(AFTER_START);
    for (const text of [configured('first'), configured('edited')])
      expect([text, AFTER_START, AFTER_START].map(runOn)).toEqual([text, text, text]);
  },
);
