// Runs what the map's menus offer, with the real kubectl, on the default cluster.
import { execFile } from 'node:child_process';
import path from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest';
import { RealClock } from '../base/clock/index.ts';
import { setDisposableTracker } from '../base/lifecycle/index.ts';
import { ClusterMap } from '../cluster/map/cluster-map.ts';
import type { ObjectRef } from '../contracts/explain/object-ref.ts';
import { actionsOn, type Action } from '../shared/map/actions.ts';
import { sceneOf } from '../shared/map/testing.ts';
import { runLabCommand } from './lab-command.ts';
import { DELIVERY, deployment, manifest, podSpec, service, TestLab } from './testing.ts';

type Target = ObjectRef | string;

const KUBECTL = path.resolve('.cache/tools', process.platform === 'win32' ? 'kubectl.exe' : 'kubectl');
/** What the menu offers once an action has worked. */
const UNDONE_BY: Readonly<Record<string, string>> = {
  Stop: 'Start',
  'Power off': 'Power on',
  'Cut off': 'Reconnect',
  Cordon: 'Uncordon',
  Drain: 'Uncordon',
};

let lab: TestLab;
let map: ClusterMap;
beforeAll(async () => {
  lab = await TestLab.start();
  await lab.apply('default', deployment({}, {}, { replicas: 2 }), service());
  await lab.apply('default', manifest('Pod', 'typo', { spec: podSpec({ image: 'nginx:1.99-none' }) }));
  await lab.advance(30);
  lab.cluster.capability('time').setSpeed(5);
  map = new ClusterMap(lab.cluster, new RealClock());
  await map.start();
});
beforeEach(() => void setDisposableTracker(undefined));
afterAll(async () => {
  map.dispose();
  await lab.close();
});

function targetsOf(shape: string): Target[] {
  const { items } = sceneOf(map.snapshot(), { overlays: ['components'] });
  return items.flatMap((item) => (item.shape === shape && item.target) || []);
}

async function run({ words: [program, ...args] }: Action): Promise<void> {
  if (program === 'kubectl') {
    const env = { HOME: lab.folder, KUBECONFIG: lab.cluster.kubeconfigPath };
    const running = promisify(execFile)(KUBECTL, args, { cwd: lab.folder, env });
    running.child.stdin?.on('error', () => {}).end('exit\n');
    await running;
  } else if (args[0] === 'shell') {
    const shell = lab.cluster.capability('nodeShell').open(args[1]!, 'true')!;
    expect(await shell.exited).toBe(0);
    shell.dispose();
  } else {
    const { code, output } = await runLabCommand(args, lab.context);
    expect(code, output).toBe(0);
  }
}

async function choose(title: string, target: Target): Promise<void> {
  const offered = (): Action | undefined => actionsOn(target, map.snapshot()).find((action) => action.title === title);
  await expect.poll(offered, { ...DELIVERY, message: `${title}: ${JSON.stringify(target)}` }).toBeDefined();
  await run(offered()!);
}

/** Returns the titles. What disturbs most runs last. */
async function runMenu(target: Target): Promise<string[]> {
  const actions = actionsOn(target, map.snapshot());
  const rank = ({ title }: Action): number => ['Delete', 'Cut off', 'Power off'].indexOf(title);
  for (const action of actions.toSorted((a, b) => rank(a) - rank(b))) {
    await run(action);
    const undoing = UNDONE_BY[action.title];
    if (undoing) await choose(undoing, target);
  }
  return actions.map(({ title }) => title);
}

async function runMenus(targets: readonly Target[], secondsToRecover = 0): Promise<string[]> {
  const titles: string[] = [];
  for (const target of targets) {
    titles.push(...(await runMenu(target)));
    await lab.advance(secondsToRecover);
  }
  return [...new Set(titles)].sort();
}

test('Pods, also one that cannot start', async () => {
  expect(await runMenus(targetsOf('pod'))).toEqual(['Delete', 'Describe', 'Open a shell', 'Show logs']);
});

test('cards', async () => {
  await expect.poll(() => targetsOf('card').length, DELIVERY).toBe(2);
  expect(await runMenus(targetsOf('card'))).toEqual(['Describe', 'Scale down to 1', 'Scale up to 3']);
});

test.each(['worker-1', 'worker-2', 'control-plane'])('node %s', async (name) => {
  expect(await runMenus([{ kind: 'Node', name }], 60)).toEqual([
    'Cordon',
    'Cut off',
    'Describe',
    'Drain',
    'Open a shell',
    'Power off',
  ]);
});

test('components', async () => {
  expect(await runMenus([...targetsOf('component'), 'etcd'], 10)).toEqual(['Stop']);
});
