import { execFile } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, beforeEach, describe, expect, it, vi } from 'vitest';
import { parseAllDocuments } from 'yaml';
import { setDisposableTracker } from '../base/lifecycle/index.ts';
import type { CommandHelp, FinishedCommand } from '../contracts/explain/command-help.ts';
import { OPEN_GATE } from './assistance.ts';
import { Command } from '../explain/errors/command/command.ts';
import { flagsOf } from '../explain/errors/command/tools.ts';
import { explainFailure } from '../explain/errors/explain-failure.ts';
import { OTHERWISE, REFUSALS, WHILE_RUNNING } from '../explain/errors/rules/index.ts';
import { PROBLEM_TYPES } from '../explain/errors/search/describe.ts';
import { EDITS } from '../explain/errors/search/search.ts';
import { surroundingsOf } from '../explain/errors/surroundings.ts';
import { findProblems } from '../manifest/problems.ts';
import { helpWith } from './error-command.ts';
import { commands, files, LABS, SAMPLES, startSampleLab } from './error-samples/testing.ts';
import { runLabCommand } from './lab-command.ts';
import { DELIVERY, manifest, type TestLab } from './testing.ts';

let lab: TestLab;
let cwd: string;
beforeAll(async () => void ({ lab, cwd } = await startSampleLab()), 600_000);
beforeEach(() => void setDisposableTracker(undefined));
afterAll(() => lab.close());

const explain = (commandLine: string, output: string, more: Partial<FinishedCommand> = {}, gate = OPEN_GATE) =>
  helpWith({ commandLine, output, cwd, ...more }, { ...lab.context, gate });

/** The arguments with which a fix runs by itself and changes nothing. Undefined if it cannot be run so. */
function harmlessArguments(fix: Command, effect: CommandHelp['effect']): string[] | undefined {
  const { tool, verb, words, rest, others } = fix;
  const isEndless = verb === 'port-forward' || fix.flag('watch', 'follow', 'rm', 'wait') || verb === 'wait';
  if (!tool || tool === 'lab' || isEndless || others.length > 0 || words.at(-1)!.end < fix.line.length)
    return undefined;
  const typed = words.slice(1).map(({ text }) => text);
  if (effect === 'read' || /^(exec|edit)$/.test(verb) || fix.flag('dry-run')) return typed;
  // kubectl has no dry run for a replacement by force.
  const hasDryRun = flagsOf(tool, verb).some(({ name }) => name === 'dry-run') && !fix.flag('force', 'stdin');
  return hasDryRun ? typed.toSpliced(typed.length - rest.length, 0, '--dry-run=server') : undefined;
}

it.each([
  ['hello default/web', undefined],
  ['hello.default worker-1', undefined],
  ['hello.default.svc.cluster.local/about', undefined],
  ['hello shop/client', 'lab http hello.default shop/client'],
  ['helo default/web', 'lab http hello.default default/web'],
])('corrects only a wrong address, and keeps the sender: lab http %s', async (typed, fix) => {
  const help = await explain(`lab http ${typed}`, 'lab: Name or service not known', { exitCode: 1 });
  expect(help?.fix).toBe(fix);
});

it('takes no word that was searched for in a log for a placeholder', async () => {
  expect(await explain('kubectl logs web | grep ID', 'error: the order has no ID', { exitCode: 0 })).toBeUndefined();
});

it('does not say that kubectl waits when it was told not to', async () => {
  const typed = 'kubectl delete configmap leaving -n kube-public --wait=false; sleep 60';
  const output = 'configmap "leaving" deleted from kube-public namespace';
  expect(await explain(typed, output, { isRunning: true })).toBeUndefined();
});

describe('the sample mistakes', () => {
  const answers: ((typeof commands)[number] & { help: CommandHelp | undefined })[] = [];
  beforeAll(async () => {
    // Nothing changes meanwhile, and discovery for each sample would take most of the time.
    const sync = vi.spyOn(lab.context.explanations.objects, 'sync').mockResolvedValue();
    for (const sample of commands) {
      const { command: commandLine, isTimePaused = false, isWindows = false, ...more } = sample;
      const finished = { commandLine, cwd, ...more };
      const around = async () => ({
        ...(await surroundingsOf(lab.context.explanations, finished, true)),
        isTimePaused,
        isWindows,
      });
      answers.push({ ...sample, help: await explainFailure(finished, around) });
    }
    sync.mockRestore();
    lab.cluster.sim.clock.resume();
  }, 600_000);

  it('are explained as reviewed', async () => {
    const entries = answers.flatMap(({ command, node, shell, help }) => [
      `${node ?? shell ?? ''}$ ${command}\n`,
      help ? `  ${help.explanation} [${help.reasons?.join(' ')}]\n` : '  (no advice)\n',
      help?.cause ? `  ? ${help.cause}\n` : '',
      help?.fix ? `  > ${help.fix}\n` : '',
    ]);
    const steady = entries
      .join('')
      .replaceAll(/(hello|cart|mailer)-(?!11111)\w{8,10}-\w{5}/g, '$1-HASH')
      .replaceAll(/migrate-\w{5}/g, 'migrate-HASH')
      .replaceAll('ErrImagePull', 'ImagePullBackOff');
    await expect(steady).toMatchFileSnapshot(path.join(SAMPLES, 'explained.txt'));
  });

  it('reach every rule, edit and type of problem', () => {
    const reached = new Set(answers.flatMap(({ help }) => help?.reasons ?? []));
    const ids = [
      ...[REFUSALS, OTHERWISE, WHILE_RUNNING, EDITS].flatMap((table) => Object.keys(table)),
      ...PROBLEM_TYPES,
    ];
    expect(ids.filter((id) => !reached.has(id))).toEqual([]);
    expect(ids.filter((id, at) => ids.indexOf(id) < at)).toEqual([]);
  });

  it('get no fix that writes to a namespace that the learner did not name', () => {
    const writes = answers.filter(
      ({ help }) => help?.fix && help.effect !== 'read' && !/port-forward| get /.test(help.fix),
    );
    const misdirected = writes.filter(({ command, output, help }) => {
      const namespace = /^(?:kubectl|k|helm) .*(?:-n|--namespace)[ =]([a-z][\w-]*)/.exec(help!.fix!)?.[1];
      return namespace && !`${command} ${output}`.split(/[^\w-]+/).includes(namespace);
    });
    expect(writes.length).toBeGreaterThan(100);
    expect(misdirected.map(({ command }) => command)).toEqual([]);
  });

  it('get fixes that the real kubectl and helm accept', async () => {
    const around = await surroundingsOf(lab.context.explanations, { commandLine: '', output: '', cwd }, true);
    const env = {
      KUBECONFIG: lab.cluster.kubeconfigPath,
      HOME: lab.folder,
      PATH: process.env['PATH'],
      KUBE_EDITOR: 'true',
    };
    const fixes = new Map(
      answers.flatMap(({ help, node, shell, fixFails }) =>
        help?.fix && !node && !shell && !fixFails ? [[help.fix, help.effect]] : [],
      ),
    );
    const failures: string[] = [];
    let count = 0;
    for (const [line, effect] of fixes) {
      const fix = Command.at(0, line, around);
      const args = fix && harmlessArguments(fix, effect);
      // The sample releases are only labels on Secrets, which helm cannot read.
      if (!args || (fix.tool === 'helm' && /\b(site|docs)\b|list/.test(line))) continue;
      const run = promisify(execFile)(path.resolve('.cache/tools', fix.tool!), args, { cwd, env, timeout: 60_000 });
      run.child.stdin?.end();
      await run.catch((error: Error) => failures.push(error.message));
      count++;
    }
    expect(failures).toEqual([]);
    expect(count).toBeGreaterThan(200);
  }, 600_000);
});

it.each([
  '002-manifests/files/pod.yaml',
  '030-packages-and-loops/files/legacy.yaml',
  '013-pods-and-debugging/manifests/api.yaml',
  '013-pods-and-debugging/manifests/mailer.yaml',
  'shop.yaml',
])('blames no other line when one line of %s is shifted', async (name) => {
  const text =
    name === 'shop.yaml'
      ? files['flat-replicas.yaml']!.replace('replicas', '  replicas')
      : readFileSync(path.join(LABS, name), 'utf8');
  const { schemas } = await surroundingsOf(lab.context.explanations, { commandLine: '', output: '' }, true);
  const lines = text.trimEnd().split('\n');
  const wrong: string[] = [];
  let [broken, named] = [0, 0];
  for (const [index, line] of lines.entries()) {
    for (const indent of [-2, -1, 1, 2].map((shift) => line.search(/\S/) + shift).filter((one) => one >= 0)) {
      const shifted = `${lines.with(index, ' '.repeat(indent) + line.trim()).join('\n')}\n`;
      const error = (await findProblems(shifted, schemas)).find(({ severity }) => severity === 'error');
      if (!error) continue;
      writeFileSync(path.join(cwd, 'shifted.yaml'), shifted);
      const parses = parseAllDocuments(shifted).every(({ errors }) => errors.length === 0);
      const help = await explain('kubectl apply -f shifted.yaml', parses ? 'unknown field' : 'error parsing');
      broken++;
      if (help?.location?.line === index + 1) named++;
      else if (help?.location) wrong.push(`line ${index + 1} at column ${indent}: ${help.explanation}`);
    }
  }
  expect(wrong).toEqual([]);
  expect(named / broken).toBeGreaterThan(0.7);
});

it('opens the apiVersion line when the kind has another version', async () => {
  const help = await explain('kubectl apply -f core-version.yaml', 'no matches for kind "Deployment" in version "v1"');
  expect(help?.location?.line).toBe(1);
});

it('does not correct a name that the step asks for', async () => {
  const apply = [
    'kubectl apply -f pod.yaml -n shops',
    'Error from server (NotFound): namespaces "shops" not found',
  ] as const;
  expect((await explain(...apply, { stepNames: ['shop'] }))?.explanation).toContain('This step works in shop.');
  expect((await explain(...apply, { stepNames: ['shops'] }))?.fix).toBe('kubectl create namespace shops');
  const expose = [
    'kubectl expose deploy hallo --port=80 --name=x',
    'Error from server (NotFound): deployments.apps "hallo" not found',
  ] as const;
  expect(await explain(...expose, { stepNames: ['hallo'] })).toMatchObject({
    explanation: expect.stringContaining('create it again as hallo'),
    fix: undefined,
  });
  const scale = [
    'kubectl scale deploy hello -n shop --replicas=2',
    'Error from server (NotFound): deployments.apps "hello" not found',
  ] as const;
  expect((await explain(...scale))?.explanation).toContain('-n default');
  expect((await explain(...scale, { stepNames: ['shop'] }))?.fix).toBeUndefined();
});

it.each([
  ['kubectl describe pods -l app=hello', 'Name:  hello-1\nEvents:  <none>'],
  ['kubectl describe pods -l app=hello | tail -1', '  Normal  Started  2s  kubelet  Container started'],
  ['kubectl describe pods | grep Name', 'Name:  a\nName:  b'],
  ['kubectl describe pods --show-events=false', 'Name:  a\nName:  b'],
  ['kubectl describe pod web', 'Name:  web'],
  ['kubectl describe roles', 'Name:  a\nName:  b'],
])('misses no events after %s', async (typed, output) => {
  expect(await explain(typed, output, { exitCode: 0 })).toBeUndefined();
});

it('does not advise taking back a change to the object that the step is about', async () => {
  const apply = [
    'kubectl apply -f -',
    'The Deployment "hello" is invalid: spec.selector: Invalid value: {"matchLabels":{"app":"hi"}}: field is immutable',
  ] as const;
  expect((await explain(...apply))?.explanation).toContain('Keep the old selector');
  expect((await explain(...apply, { stepNames: ['hello'] }))?.explanation).toContain(
    'from hello to hi. If this step needs that change, delete the Deployment',
  );
});

const notFound = (resource: string, name: string) => `Error from server (NotFound): ${resource} "${name}" not found`;
it('matches a name within its own kind before it offers another kind', async () => {
  const budget = (name: string) => manifest('PodDisruptionBudget', name, { spec: { selector: {}, minAvailable: 0 } });
  const patch = ['kubectl patch pdb cart -n shop -p {}', notFound('poddisruptionbudgets.policy', 'cart')] as const;
  await lab.apply('shop', budget('cart-open'));
  await expect.poll(async () => (await explain(...patch))?.fix, DELIVERY).toContain('pdb cart-open');
  await lab.apply('shop', budget('cart-strict'));
  await expect.poll(async () => (await explain(...patch))?.explanation, DELIVERY).toContain('cart-strict');
  expect((await explain(...patch))?.fix ?? '').not.toContain('deployment');
});

it('blames a variable that has both value and valueFrom on the file only if the file has both', async () => {
  const valueFrom = { configMapKeyRef: { name: 'settings', key: 'greeting' } };
  const greeter = (source: object) => {
    const labels = { app: 'greeter' };
    const containers = [{ name: 'web', image: 'nginx:1.27', env: [{ name: 'GREETING', ...source }] }];
    const template = { metadata: { labels }, spec: { containers } };
    return manifest('Deployment', 'greeter', { spec: { replicas: 0, selector: { matchLabels: labels }, template } });
  };
  const afterApplying = (source: object) => {
    writeFileSync(path.join(cwd, 'greeter.json'), JSON.stringify(greeter(source)));
    return explain(
      'kubectl apply -f greeter.json -n shop',
      'The Deployment "greeter" is invalid: spec.template.spec.containers[0].env[0].valueFrom: Invalid value: "": may not be specified when `value` is not empty',
    );
  };
  await lab.apply('shop', greeter({ value: 'goodbye' }));
  await expect
    .poll(() => afterApplying({ valueFrom }), DELIVERY)
    .toMatchObject({
      explanation: expect.stringContaining('GREETING has valueFrom in the manifest, but value in the cluster'),
      fix: 'kubectl set env deployment/greeter -n shop GREETING-',
    });
  expect((await afterApplying({ value: 'hello', valueFrom }))?.explanation).toContain('line 1: A variable has either');
});

const IMMUTABLE = 'The Pod "web" is invalid: spec: Forbidden: pod updates may not change fields other than image';

it.each([
  ['kubectl delete deploy helo', notFound('deployments.apps', 'helo'), 'kubectl get deploy hello'],
  ['kubectl delete deploy cart --now', notFound('deployments.apps', 'cart'), 'kubectl get deploy cart -n shop'],
  ['kubectl delete hello', 'error: the server doesn\'t have a resource type "hello"', 'kubectl get deployment hello'],
  ['kubectl delete pods -l app=helo', 'No resources found', 'kubectl get pods -l app=hello'],
  ['kubectl delete pod --all-pods', 'error: unknown flag: --all-pods', 'kubectl get pod'],
  ['kubectl delete -f pod.yml', 'error: the path "pod.yml" does not exist', 'kubectl get -f pod.yaml'],
  ['kubectl delete -f pod.yaml -n shpo', notFound('namespaces', 'shpo'), 'kubectl get -f pod.yaml -n shop'],
  ['kubectl expose deploy hello --port=81', 'services "hello" already exists', 'kubectl get service hello'],
  ['helm uninstall stie', 'Error: uninstall: Release not loaded: stie: release: not found', 'helm status site'],
  ['echo web | kubectl delete pod', 'error: resource(s) were provided, but no name was specified', undefined],
  ['kubectl apply -f pod-and-claim.yaml', IMMUTABLE, undefined],
])('offers no deletion that "%s" does not name', async (line, output, fix) => {
  const claim = 'apiVersion: v1\nkind: PersistentVolumeClaim\nmetadata:\n  name: data\n';
  writeFileSync(path.join(cwd, 'pod-and-claim.yaml'), `${files['changed.yaml']}---\n${claim}`);
  expect(await explain(line, output)).toMatchObject({ explanation: expect.any(String), fix });
});

it.each([
  ['kubectl remove pod web', 'error: unknown command "remove" for "kubectl"', 'kubectl delete pod web'],
  ['kubectl run web --image=httpd', 'pods "web" already exists', 'kubectl delete pod web'],
  ['kubectl apply -f changed.yaml', IMMUTABLE, 'kubectl replace --force -f changed.yaml'],
  ['helm remove site', 'Error: unknown command "remove" for "helm"', 'helm uninstall site'],
])(
  'offers the deletion that "%s" names, on a real cluster only if the workspace owns it',
  async (line, output, fix) => {
    const command = { commandLine: line, output, cwd };
    const around = await surroundingsOf(lab.context.explanations, command, true);
    const owning = (uids: string[]) =>
      explainFailure(command, () => Promise.resolve({ ...around, ownedUids: () => Promise.resolve(new Set(uids)) }));
    expect(await explain(line, output)).toMatchObject({ fix, effect: 'delete' });
    expect((await owning(lab.context.explanations.objects.all().map(({ metadata }) => metadata.uid)))?.fix).toBe(fix);
    const foreign = await owning([]);
    expect(foreign?.effect).not.toBe('delete');
    expect(foreign?.explanation).toContain('this workspace did not create');
  },
);

it.each([
  'kubectl run web --image=httpd --context=other',
  'kubectl run web --image=httpd --kubeconfig pod.yaml',
  'KUBECONFIG=other.yaml kubectl run web --image=httpd',
])('offers no deletion that would leave the context of "%s"', async (commandLine) => {
  const command = { commandLine, output: 'pods "web" already exists', cwd };
  // The other context leads to this cluster too.
  const around = await surroundingsOf(lab.context.explanations, { ...command, commandLine: 'kubectl' }, true);
  expect((await explainFailure(command, () => Promise.resolve(around)))?.fix).toBe('kubectl get pod web');
});

it('does not blame a right command for the one after it', async () => {
  const line = 'lab component start kube-scheduler; lab clock skip soon';
  const help = await explain(
    line,
    'kube-scheduler started\nlab: usage: lab clock skip TIME, such as 90 (seconds) or 5m, up to 1h',
  );
  expect(help).toMatchObject({ reasons: ['lab-usage'], fix: undefined });
});

it.each([
  ['kubectl exec web -- cat /log /none', '403 Forbidden\ncommand terminated with exit code 1'],
  ['kubectl diff -f pod.yaml', '+  page: 403 Forbidden'],
  ['sudo systemctl status kubelet', 'kubelet[812]: "Unable to register node" err="Unauthorized"'],
])('does not take a refusal that %s only shows for its own', async (line, output) => {
  expect(await explain(line, output, { exitCode: 1 })).toBeUndefined();
});

it('says nothing about a log that contains errors', async () => {
  expect(
    await explain('kubectl logs web', 'error: unknown flag: --x\npods "a" not found', { exitCode: 0 }),
  ).toBeUndefined();
});

it.each([
  ['zsh', 'zsh: command not found: kubctl'],
  ['fish', 'fish: Unknown command: kubctl'],
  ['PowerShell', "kubctl: The term 'kubctl' is not recognized as a name of a cmdlet"],
])('reads the errors of %s', async (_, output) => {
  expect((await explain('kubctl get pods', output))?.fix).toBe('kubectl get pods');
});

it.each([
  ['CRLF and a byte order mark', (text: string) => `\ufeff${text.replaceAll('\n', '\r\n')}`],
  ['UTF-16', (text: string) => Buffer.from(`\ufeff${text}`, 'utf16le')],
])('finds the line in a file saved with %s', async (_, encode) => {
  writeFileSync(path.join(cwd, 'saved.yaml'), encode(files['port.yaml']!));
  const help = await explain(
    'kubectl apply -f saved.yaml',
    'strict decoding error: unknown field "spec.containers[0].port"',
  );
  expect(help?.location).toEqual({ file: path.join(cwd, 'saved.yaml'), line: 9 });
});

it("does not use this cluster's objects for a command that went to another", async () => {
  writeFileSync(path.join(cwd, 'other.conf'), 'clusters: []');
  const output = 'Error from server (NotFound): pods "hello" not found';
  expect(await explain('kubectl logs hello', output, { kubeconfig: 'other.conf' })).toBeUndefined();
});

it('keeps a cause apart from the explanation, and leaves it out where finding it is the task', async () => {
  const request = ['lab http hello.default', 'lab: Connection refused'] as const;
  await lab.apply(
    'default',
    manifest('Service', 'hello', { spec: { selector: { app: 'hello' }, ports: [{ port: 80, targetPort: 8080 }] } }),
  );
  await expect
    .poll(async () => (await explain(...request))?.cause, DELIVERY)
    .toContain('targetPort of Service hello is 8080');
  expect((await explain(...request))?.explanation).not.toContain('8080');
  expect((await explain(...request, {}, { ...OPEN_GATE, verdict: () => 'counts-as-help' }))?.cause).toBeUndefined();
});

it('is refused where insight is', async () => {
  const gate = { ...OPEN_GATE, run: (assistance: string) => Promise.reject(new Error(`refused: ${assistance}`)) };
  expect((await runLabCommand(['error'], { ...lab.context, gate })).output).toContain('refused: insight');
  expect(await lab.run('error --json')).toBe('{}\n');
});

it('blames paused time for a wait', async () => {
  await lab.run('clock pause');
  expect((await explain('kubectl delete pod web', '', { isRunning: true }))?.explanation).toContain('time is paused');
  expect((await explain('kubectl wait pod/web', 'error: timed out waiting for the condition'))?.fix).toBe(
    'lab clock resume',
  );
  await lab.run('clock resume');
});

it('says that a component without a Pod is stopped, unless finding it is the task', async () => {
  const line = 'kubectl logs -n kube-system kube-scheduler-control-plane';
  const missing =
    'error: error from server (NotFound): pods "kube-scheduler-control-plane" not found in namespace "kube-system"';
  await lab.run('component stop kube-scheduler');
  await lab.run('clock skip 30');
  expect(await explain(line, missing)).toMatchObject({
    explanation: expect.stringContaining('kube-scheduler is not running.'),
    fix: 'lab component start kube-scheduler',
  });
  const inTask = await explain(line, missing, {}, { ...OPEN_GATE, verdict: () => 'counts-as-help' });
  expect(inTask?.explanation).not.toContain('not running');
  await lab.run('component start kube-scheduler');
});

it('names a stopped API server, unless finding it is the task', async () => {
  await lab.run('component stop kube-apiserver');
  const refused = 'The connection to the server 127.0.0.1:6443 was refused - did you specify the right host or port?';
  expect((await explain('kubectl get pods', refused))?.fix).toBe('lab component start kube-apiserver');
  const inTask = await explain('kubectl get pods', refused, {}, { ...OPEN_GATE, verdict: () => 'counts-as-help' });
  expect(inTask).toMatchObject({ explanation: expect.stringContaining('does not answer'), fix: undefined });
  expect(await explain('kubectl get pods', refused, { isCauseAsked: true })).toEqual(inTask);
});

it('does not offer to start an API server whose container has ended', async () => {
  const command = { commandLine: 'kubectl get pods', output: 'The connection to the server x:6443 was refused' };
  const around = await surroundingsOf(lab.context.explanations, command, true);
  const components = [{ id: 'kube-apiserver', running: false, hasEnded: true, now: '' }];
  const help = await explainFailure(command, () => Promise.resolve({ ...around, components }));
  expect(help).toMatchObject({ explanation: expect.stringContaining('manifest'), fix: 'lab shell control-plane' });
});
