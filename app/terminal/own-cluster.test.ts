import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { TestShell } from './testing.ts';

const kubeconfig = (current: string): string =>
  JSON.stringify({
    'current-context': current,
    contexts: ['lab', 'work'].map((name) => ({ name, context: { cluster: name } })),
    clusters: ['lab', 'work'].map((name) => ({ name, cluster: { server: name } })),
  });

/** The quotes keep the printed word out of the command line. */
const SECRET = "echo hunter''2";

describe.skipIf(process.platform === 'win32')('the saved lines of a terminal', () => {
  let shell: TestShell;
  beforeEach(async () => {
    shell = new TestShell('bash', {
      'data/kubeconfig': kubeconfig('lab'),
      'workspaces/one/jane': kubeconfig('lab'),
      'workspaces/one/work': kubeconfig('work'),
    });
    await shell.open();
    await shell.run("echo be''fore");
  });
  afterEach(() => shell.dispose());

  async function onDisk(): Promise<string> {
    await shell.sessions.end();
    const folder = path.join(shell.home, 'data/terminals/one');
    const screens = readdirSync(folder).filter((name) => name.startsWith('screen-'));
    return screens.map((name) => readFileSync(path.join(folder, name), 'utf8')).join('');
  }

  test.each([
    [['export KUBECONFIG=work', SECRET, 'unset KUBECONFIG']],
    [[`export KUBECONFIG=$PWD/work; ${SECRET}; unset KUBECONFIG`]],
    [[`KUBECONFIG=work ${SECRET}`]],
    [[`${SECRET} --kubeconfig ./work`]],
    [[`${SECRET} --context=work`]],
    [[`KUBECONFIG=work ${SECRET}; kubectl config current-context`]],
    [[`${SECRET} sudo kubectl --kubeconfig work config view`]],
    [[`cp work "$KUBECONFIG"; ${SECRET}`, 'cp jane "$KUBECONFIG"']],
  ])('leave out %j, and keep what stands around it', async (lines) => {
    for (const line of [...lines, "echo af''ter"]) await shell.run(line);
    expect(await onDisk()).toMatch(/before[^]*was not saved[^]*after/);
    expect(await onDisk()).not.toContain('hunter2');
  });

  test('keep what another kubeconfig of the same cluster gives', async () => {
    await shell.run(`KUBECONFIG=jane ${SECRET} --context lab`);
    expect(await onDisk()).toContain('hunter2');
  });

  test('leave out private lines that stay above a cleared screen', async () => {
    await shell.run(`KUBECONFIG=work ${SECRET}; seq 100`);
    await shell.run(String.raw`printf '\e[H\e[2J'`);
    await shell.run("echo af''ter");
    expect(await onDisk()).toContain('after');
    expect(await onDisk()).not.toContain('hunter2');
  });

  test('leave out a shell without the guard', async () => {
    shell.write('sh\r');
    await shell.until(() => shell.status.unguarded !== undefined);
    shell.write(`${SECRET}\r`);
    await shell.until(() => shell.output.includes('hunter2'));
    expect(await onDisk()).toContain('before');
    expect(await onDisk()).not.toContain('hunter2');
  });

  test.each([
    ['sim', `KUBECONFIG=work ${SECRET}`],
    ['context/work', SECRET],
  ] as const)('that are private on %s come back from memory, and are still not stored', async (cluster, line) => {
    await shell.sessions.end();
    shell.cluster = cluster;
    await shell.open();
    await shell.run(line);
    expect(await onDisk()).not.toContain('hunter2');

    await shell.open();
    expect(shell.output).toContain('hunter2');
    await shell.run("echo af''ter");
    expect(await onDisk()).not.toContain('hunter2');
    expect((await onDisk()).includes('after')).toBe(cluster === 'sim');

    shell.sessions.forget('one');
    await shell.open();
    expect(shell.output).not.toContain('hunter2');
  });
});
