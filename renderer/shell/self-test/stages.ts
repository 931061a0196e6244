// What `orrery doctor --self-test` does in the window. app/cli/self-test starts the app and prints the result.
import type { SelfTestEvent, SelfTestRun } from '../../../app/contracts/ipc/self-test.ts';
import type { AppState } from '../../state/app.svelte.ts';
import { commands } from '../../state/commands.svelte.ts';
import { Driver } from './driver.ts';

/** Its first step asks to apply this file, which holds the Pod `web`. */
const CHAPTER = 'path-of-apply';
const MANIFEST = 'pod.yaml';
const EDITED_NAME = 'name: edited';
const MAX_REASON_LENGTH = 4_000;

/** Yields the name of each stage before it begins. */
type Stages = AsyncGenerator<string, void>;

const textOf = (selector: string): string => document.querySelector(selector)?.textContent ?? '';
const isChapterReady = (app: AppState): boolean => app.chapter?.setup.state === 'ready' && !!app.terminals.active;
const isStepTicked = (): boolean => textOf('[aria-label="Step 1"]').includes('Done');
const isPodDrawn = (): boolean =>
  !!document.querySelector('#stage-view [aria-label^="Pod web"][aria-label*="Running"]');

export async function playSelfTest(app: AppState, run: SelfTestRun): Promise<void> {
  const report = (event: SelfTestEvent) => app.bridge.request('app:self-test-event', event);
  const stages = (run === 'first' ? doWork : findWork)(app, new Driver(app));
  try {
    for await (const name of stages) await report({ type: 'stage', name });
  } catch (error) {
    return report({ type: 'failed', reason: (error as Error).message.slice(0, MAX_REASON_LENGTH) });
  }
  await report({ type: 'passed' });
}

async function* doWork(app: AppState, driver: Driver): Stages {
  yield "start the terminal's process";
  await driver.waitFor('it to answer', () =>
    app.hosts.some(({ name, state }) => name === 'terminal' && state === 'running'),
  );

  yield 'open a chapter';
  await openChapter(app, driver);

  yield* tryShells(app, driver);

  yield 'tick a step';
  await driver.run(`kubectl apply -f ${MANIFEST}`, 'pod/web created');
  await driver.waitFor('the first step to be done', isStepTicked);

  yield 'draw the Pod';
  await driver.waitFor('the running Pod on the map', isPodDrawn);

  yield 'apply from the editor';
  const file = await app.editor.open(MANIFEST);
  file.text = file.text.replace('name: web', EDITED_NAME);
  await driver.waitFor(
    'the editor',
    () => textOf('.cm-content').includes(EDITED_NAME) && commands.find('editor.apply'),
  );
  commands.run('editor.apply');
  await driver.waitForOutput('pod/edited created');

  yield 'install a chart with Helm';
  await driver.run('helm create demo', 'Creating');
  await driver.run('helm install demo ./demo --set replicaCount=0', 'deployed');

  yield 'reset the chapter';
  await driver.agreeTo(app.workspaces.reset());
  await driver.waitFor('the first step to be open again', () => isChapterReady(app) && !isStepTicked());
  await driver.run('kubectl get pods', 'No resources');

  yield 'undo the reset';
  await driver.agreeTo(app.workspaces.undoReset());
  await driver.waitFor('the finished step', () => isChapterReady(app) && isStepTicked());
  await driver.run('kubectl get pods -o name', 'pod/edited');
}

async function* tryShells(app: AppState, driver: Driver): Stages {
  const shells = await app.bridge.request('terminal:shells');
  // The preferred shell comes last, and its terminal stays for the other stages.
  for (const shell of shells.toReversed()) {
    yield `start ${shell}`;
    await driver.startShell(shell);

    yield `run kubectl in ${shell}`;
    await driver.run('kubectl get nodes -o name', 'node/control-plane');

    yield `run lab in ${shell}`;
    await driver.run('lab component list', 'kube-scheduler');
  }
}

async function* findWork(app: AppState, driver: Driver): Stages {
  yield 'reopen the work';
  await openChapter(app, driver);
  await driver.waitFor('the finished step', isStepTicked);
  // This needs both the saved file and the saved cluster.
  await driver.run(`kubectl apply -f ${MANIFEST}`, 'pod/edited unchanged');
}

async function openChapter(app: AppState, driver: Driver): Promise<void> {
  await app.workspaces.open(CHAPTER);
  await driver.waitFor('the chapter', () => isChapterReady(app));
}
