// Each rule is fed a file that breaks it, and must bite.
import { execFileSync } from 'node:child_process';
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { ESLint } from 'eslint';
import tseslint from 'typescript-eslint';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';

const root = path.resolve(import.meta.dirname, '../..');
const eslint = new ESLint({ cwd: root, overrideConfig: tseslint.configs.disableTypeChecked });
const lint = async (file, text) =>
  (await eslint.lintText(text, { filePath: path.join(root, file) }))[0].messages.map((message) => message.ruleId);

describe('lint', () => {
  it.each([
    ['app/sim/bad.ts', 'export const now = Date.now();', 'no-restricted-globals'],
    ['app/sim/bad.ts', 'setTimeout(() => {}, 1);', 'no-restricted-globals'],
    ['app/sim/bad.ts', 'setInterval(() => {}, 1);', 'no-restricted-globals'],
    ['app/sim/bad.ts', 'export const x = Math.random();', 'no-restricted-properties'],
    [
      'app/sim/bad.ts',
      "import { randomUUID } from 'node:crypto';\nexport const id = randomUUID();",
      'no-restricted-imports',
    ],
    ['app/base/bad.ts', 'export const same = (a: unknown, b: unknown) => a == b;', 'eqeqeq'],
  ])('%s: %s → %s', async (file, text, rule) => expect(await lint(file, text)).toContain(rule), 30_000);

  it('applies the recommended rules to new files only', async () => {
    const untyped = 'export const value: any = 1;';
    expect(await lint('app/base/new.test.ts', untyped)).toEqual(['@typescript-eslint/no-explicit-any']);
    expect(await lint('app/base/errors/index.ts', untyped)).toEqual([]);
    expect(await lint('renderer/New.svelte', '{#each [1] as one}{one}{/each}')).toContain('svelte/require-each-key');
  });

  it('finds a floating promise', async () => {
    // This rule needs types, and so the name of a file that exists.
    const filePath = path.join(root, 'app/base/log/redact.ts');
    const [{ messages }] = await new ESLint({ cwd: root }).lintText('Promise.resolve();', { filePath });
    expect(messages.map(({ ruleId }) => ruleId)).toEqual(['@typescript-eslint/no-floating-promises']);
  });

  it('lets time be used outside the simulator and in its tests', async () => {
    expect(await lint('app/hosts/good.ts', 'export const now = Date.now();')).toEqual([]);
    expect(await lint('app/sim/good.test.ts', 'export const now = Date.now();')).toEqual([]);
  });
});

/** A small tree of its own, so that no bad file ever stands in the real one. */
const sandbox = path.join(root, '.cache/rules-test');
afterAll(() => rmSync(sandbox, { recursive: true, force: true }));

/** Checks all files in one run, because starting the checker takes seconds. */
const violations = (pairs) => {
  rmSync(sandbox, { recursive: true, force: true });
  const write = (name, text) => {
    mkdirSync(path.dirname(path.join(sandbox, name)), { recursive: true });
    writeFileSync(path.join(sandbox, name), text);
  };
  for (const [file, imports] of pairs) {
    write(imports, 'export const target = 1;\n');
    const relative = path.posix.relative(path.posix.dirname(file), imports);
    write(file, `import { target } from '${relative}';\nexport const own = target;\n`);
  }
  write('tsconfig.base.json', '{}');
  try {
    execFileSync(
      process.execPath,
      [
        path.join(root, 'node_modules/dependency-cruiser/bin/dependency-cruiser.mjs'),
        'app',
        'renderer',
        '--config',
        path.join(root, '.dependency-cruiser.cjs'),
        '--output-type',
        'err',
      ].filter((arg) => arg !== 'renderer' || pairs.some(([file]) => file.startsWith('renderer'))),
      { cwd: sandbox, encoding: 'utf8', stdio: ['ignore', 'pipe', 'pipe'] },
    );
    return '';
  } catch (error) {
    return String(error.stdout) + String(error.stderr);
  }
};

describe('imports', () => {
  const cases = [
    ['contracts-import-nothing', 'app/contracts/a.ts', 'app/base/b.ts'],
    ['manifest-runs-anywhere', 'app/manifest/a.ts', 'app/base/b.ts'],
    ['shared-runs-anywhere', 'app/shared/a.ts', 'app/base/b.ts'],
    ['base-imports-contracts', 'app/base/a.ts', 'app/sim/b.ts'],
    ['renderer-imports-contracts', 'renderer/a.ts', 'app/base/b.ts'],
    ['host-layers', 'app/grading/a.ts', 'app/course/b.ts'],
    ['feature-layers', 'renderer/features/practice/a.ts', 'renderer/features/home/b.ts'],
    ['feature-layers', 'renderer/features/unlisted/a.ts', 'renderer/features/lab/b.ts'],
    ['feature-layers', 'renderer/features/journey/a.ts', 'renderer/features/replay/b.ts'],
    ['state-knows-no-feature', 'renderer/diagram/a.ts', 'renderer/features/objects/b.ts'],
    ['features-know-no-shell', 'renderer/features/exam/a.ts', 'renderer/shell/b.ts'],
    ['state-knows-no-feature', 'renderer/state/a.ts', 'renderer/features/exam/b.ts'],
    ['ui-knows-no-ipc', 'renderer/ui/a.ts', 'renderer/bridge/b.ts'],
    ['app-imports-no-author-tools', 'app/hosts/a.ts', 'app/cli/b.ts'],
    ['only-hosts-wire', 'app/sim/a.ts', 'app/hosts/b.ts'],
    ['sim-stands-alone', 'app/sim/c.ts', 'app/terminal/b.ts'],
    ['machinery-and-etcd-at-the-bottom', 'app/sim/machinery/a.ts', 'app/sim/client/b.ts'],
    ['machinery-knows-no-store', 'app/sim/machinery/c.ts', 'app/sim/etcd/b.ts'],
    ['resources-and-client-on-machinery', 'app/sim/client/a.ts', 'app/sim/apiserver/b.ts'],
    ['components-only-know-the-api', 'app/sim/scheduler/a.ts', 'app/sim/etcd/b.ts'],
    ['linux-at-the-bottom', 'app/sim/linux/a.ts', 'app/sim/userland/b.ts'],
    ['userland-on-linux', 'app/sim/userland/a.ts', 'app/sim/images/b.ts'],
    ['images-on-userland', 'app/sim/images/a.ts', 'app/sim/container-runtime/b.ts'],
    ['runtime-below-node', 'app/sim/container-runtime/a.ts', 'app/sim/node/b.ts'],
    ['explain-knows-the-port', 'app/explain/a.ts', 'app/sim/b.ts'],
    ['kubelet-speaks-cri', 'app/sim/kubelet/a.ts', 'app/sim/container-runtime/engine/b.ts'],
    ['apiserver-knows-the-store-interface', 'app/sim/apiserver/a.ts', 'app/sim/etcd/memory-store.ts'],
  ];
  let report;
  beforeAll(() => void (report = violations(cases.map(([, ...pair]) => pair))));

  it.each(cases)('%s', (rule, file) => expect(stripVTControlCharacters(report)).toContain(`${rule}: ${file}`));

  it(
    'lets the kubelet see the CRI',
    () => expect(violations([['app/sim/kubelet/a.ts', 'app/sim/container-runtime/cri.ts']])).toBe(''),
    30_000,
  );
});
