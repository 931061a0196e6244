import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { chart } from './chart.ts';
import type { CheckContext } from './check.ts';

test('a chart is judged by what Helm renders, again after each change', async () => {
  const files = mkdtempSync(path.join(tmpdir(), 'orrery-chart-test-'));
  onTestFinished(() => rmSync(files, { recursive: true }));
  mkdirSync(path.join(files, 'site/templates'), { recursive: true });
  const context = { files, memory: new Map(), signal: new AbortController().signal } as CheckContext;
  const spec = { path: 'site', values: [{ open: 'yes' }], cel: "documents[0].data.open == 'yes'" };
  const judge = (value: string) => {
    writeFileSync(
      path.join(files, 'site/templates/map.yaml'),
      `\uFEFFkind: ConfigMap\r\ndata:\r\n  open: ${value}\r\n`,
    );
    return chart.run(spec, context);
  };

  expect((await judge('x')).observed).toBe('site has no Chart.yaml');
  writeFileSync(path.join(files, 'site/Chart.yaml'), 'apiVersion: v2\nname: site\nversion: 0.1.0\n');
  expect((await judge('{{ .Values.open | qoute }}')).observed).toContain('function "qoute" not defined');
  expect((await judge('{{ .Values.open }}')).passed).toBe(false);
  expect((await judge('{{ .Values.open | quote }}')).passed).toBe(true);
}, 60_000);

test('a chart must not render an object in two ways', async () => {
  const files = mkdtempSync(path.join(tmpdir(), 'orrery-chart-test-'));
  onTestFinished(() => rmSync(files, { recursive: true }));
  mkdirSync(path.join(files, 'site/templates'), { recursive: true });
  const context = { files, memory: new Map(), signal: new AbortController().signal } as CheckContext;
  const judge = (name: string, text: string) => {
    writeFileSync(path.join(files, 'site', name), text);
    return chart.run({ path: 'site', values: [{ size: 7 }], cel: 'true' }, context);
  };
  const map = (size: string): string =>
    `apiVersion: v1\nkind: ConfigMap\nmetadata: { name: a }\ndata: { size: "${size}" }\n`;

  await judge('Chart.yaml', 'apiVersion: v2\nname: web\nversion: 0.1.0\n');
  await judge('templates/map.yaml', map('{{ .Values.size }}'));
  expect((await judge('templates/.map.yaml.swp', map('2'))).passed).toBe(true);
  expect((await judge('templates/map.yaml.bak', map('7'))).passed).toBe(true);
  const { passed, observed } = await judge('templates/map.yaml.bak', map('2'));
  expect(passed).toBe(false);
  expect(observed).toContain('`site/templates/map.yaml` and `site/templates/map.yaml.bak` render ConfigMap `a`');
  expect(observed).toContain('`site/templates/map.yaml.bak` wins');
  expect((await judge('.helmignore', '*.bak\n')).passed).toBe(true);
}, 60_000);
