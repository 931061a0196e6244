// A file that is not applied is named in a step that does not ask for it, and no other file is.
import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { stringify } from 'yaml';
import { setDisposableTracker } from '../../base/lifecycle/index.ts';
import { loadChapter } from '../../course/loader/loader.ts';
import { Bench } from './bench.ts';
import { toldInStep } from './feedback.ts';
import { simulated } from './ground.ts';

const APPLY = 'kubectl apply -f web.yaml';
const manifest = (kind: string, name: string, rest: object, apiVersion = 'v1'): string =>
  stringify({ apiVersion, kind, metadata: { name }, ...rest });
const settings = (mode: string, name = 'web'): string => manifest('ConfigMap', name, { data: { mode } });
const pod = (more: object = {}): string =>
  manifest('Pod', 'web', { spec: { containers: [{ name: 'app', image: 'nginx:1.27', ...more }] } });
const service = (port: number): string => manifest('Service', 'web', { spec: { ports: [{ port }] } });
const IS_FAST = {
  id: 'fast',
  assert: { kind: 'ConfigMap', metadata: { name: 'web', namespace: 'default' }, data: { mode: 'fast' } },
  failure_message: 'The mode decides.',
};

let bench: Bench;
let chapters = 0;
beforeAll(() => {
  bench = new Bench({ tools: path.resolve('.cache/tools'), labCommand: '', runtime: '' }, simulated);
  return bench.start();
});
// The tests share a bench.
beforeEach(() => setDisposableTracker(undefined));
afterAll(() => bench.dispose());

function save(name: string, content: string | Buffer, folder = bench.files): void {
  mkdirSync(path.dirname(path.join(folder, name)), { recursive: true });
  writeFileSync(path.join(folder, name), content);
}

/** A chapter whose step `do` has the check above, unless it brings its own. */
async function open(step: object = {}, files: Record<string, string> = {}, more: object = {}, others: object[] = []) {
  const folder = path.join(bench.folder, `00${++chapters}-files`);
  const steps = [{ id: 'do', checks: [IS_FAST], ...step }, ...others] as { id: string }[];
  const cards = steps.map(({ id }) => `:::task{step=${id}}\nDo it.\n:::\n`).join('\n');
  const head = {
    apiVersion: 'lab/v1alpha1',
    kind: 'Chapter',
    id: 'files',
    title: 'Files',
    minutes: 1,
    difficulty: 'beginner',
    steps,
    ...more,
  };
  save('chapter.md', `---\n${stringify(head, { aliasDuplicateObjects: false })}---\n${cards}`, folder);
  for (const [name, text] of Object.entries(files)) save(`files/${name}`, text, folder);
  return bench.open(loadChapter(folder));
}

async function told(): Promise<string> {
  await bench.run.check();
  return (await toldInStep(bench, 'do')).flatMap(({ lines }) => lines).join('\n');
}

describe('a file that is not applied', { timeout: 60_000 }, () => {
  test('is named with its command when it is new and when it is changed, before the finding and the tip', async () => {
    await open();
    save('my web.yaml', settings('slow'));
    expect(await told()).toBe(
      "`my web.yaml` defines ConfigMap `web`, which the cluster does not have. Run `kubectl apply -f 'my web.yaml'`.\nTip: The mode decides.",
    );
    await bench.play(["kubectl apply -f 'my web.yaml'"]);
    expect(await told()).toMatch(/^In ConfigMap `web`, `mode` is `slow`\.\nTip: The mode decides\.$/);
    save('my web.yaml', settings('fast'));
    expect(await told()).toMatch(
      /^`my web\.yaml` differs from the cluster\. Run `kubectl apply.*\n.* `mode` is `slow`\.\nDetails: .*`data\.mode: fast`.*\nTip: The mode decides\.$/,
    );

    await bench.run.resetStep('do', () => Promise.resolve(0));
    expect(await told()).toMatch(/^`my web\.yaml` defines.* Run `/);
    await bench.restart();
    expect(await told()).toMatch(/^`my web\.yaml` defines.* Run `/);
  });

  test.each(['apply', 'create', 'apply --server-side'])('is not named after %s, whatever follows', async (verb) => {
    await open({ solve: [APPLY] });
    const secret = manifest('Secret', 'web', { stringData: { word: 'hush' } });
    const documents = [settings('slow'), secret, pod({ resources: { requests: { cpu: 0.1 } } }), service(80)];
    save('web.yaml', Buffer.from(`\uFEFF${documents.join('---\n').replaceAll('\n', '\r\n')}`, 'utf16le'));
    expect(await told()).toContain(APPLY);
    await bench.play([`kubectl ${verb} -f web.yaml`, 'kubectl get configmap web -o yaml > backup.yaml']);
    expect(await told()).not.toContain('.yaml');
    await bench.play([`kubectl patch configmap web -p '{"data":{"mode":"other"}}'`, 'kubectl annotate pod web a=b']);
    expect(await told()).not.toContain('.yaml');

    save('web.yaml', documents.join('---\n').replace('hush', 'private'));
    expect(await told()).toMatch(/Secret `web` has another value for `data\.word`/);
  });

  test('is named if it is an edited export, until it replaces the object', async () => {
    await open();
    await bench.play([
      'kubectl create configmap web --from-literal=mode=none',
      `kubectl patch configmap web -p '{"data":{"mode":"slow"}}'`,
      'kubectl get configmap web -o yaml > web.yaml',
      { edit: 'web.yaml', replace: 'mode: slow', with: 'mode: quick' },
    ]);
    expect(await told()).toContain(APPLY);
    await bench.play(['kubectl replace -f web.yaml']);
    expect(await told()).not.toContain('web.yaml');
  });

  test('says that it is refused, and why', async () => {
    await open({ solve: [APPLY] });
    save('web.yaml', settings('fast').replace('metadata:', 'metadta:'));
    expect(await told()).toMatch(/refused.*line \d/);
    save('web.yaml', settings('fast').replace('\ndata:', '\ndta:'));
    expect(await told()).toMatch(/^`web\.yaml` is refused when you apply it.*line \d: Unknown field "dta"/);
    save('web.yaml', settings('fast').replace('  mode', '\tmode'));
    expect(await told()).toMatch(/refused.*line \d/);
    save('web.yaml', `${pod()}---\n${service(80)}`);
    await bench.play([APPLY]);
    save('web.yaml', `${pod({ args: ['a'] })}---\n${service(80)}`);
    expect(await told()).toMatch(/refused.*Delete the Pod/);
    save('web.yaml', `${pod()}---\n${service(81)}`);
    expect(await told()).toMatch(/^`web\.yaml` differs.*port: 81/s);
  });

  test('is no longer called refused once its kind is defined', async () => {
    await open({ solve: ['kubectl apply -f moon.yaml'] });
    save('moon.yaml', manifest('Moon', 'io', {}, 'sky.example/v1'));
    expect(await told()).toContain('no kind Moon');
    const versions = [{ name: 'v1', served: true, storage: true, schema: { openAPIV3Schema: { type: 'object' } } }];
    const spec = { group: 'sky.example', scope: 'Namespaced', names: { kind: 'Moon', plural: 'moons' }, versions };
    save('crd.yaml', manifest('CustomResourceDefinition', 'moons.sky.example', { spec }, 'apiextensions.k8s.io/v1'));
    await bench.play(['kubectl apply -f crd.yaml', 'kubectl apply -f moon.yaml']);
    expect(await told()).not.toContain('.yaml');
  });

  test('is named untouched only if it defines what the check misses', async () => {
    const files = { 'web.yaml': settings('slow'), 'other.yaml': settings('slow', 'other'), 'first.yaml': service(80) };
    await open({ solve: ['kubectl apply -f first.yaml', APPLY] }, files);
    expect(await told()).not.toContain('web.yaml');
    await bench.play(['kubectl apply -f first.yaml']);
    expect(await told()).toContain(`When the file is ready, run \`${APPLY}\`.`);
    await bench.play(['kubectl create configmap web --from-literal=mode=none']);
    save('other.yaml', `# Only a comment\n${settings('slow', 'other')}`);
    expect(await told()).not.toContain('.yaml');
  });

  test("is not named if it is another step's, a leftover, or an earlier attempt", async () => {
    const later = { id: 'later', needs: ['do'], checks: [IS_FAST], solve: ['kubectl apply -f later.yaml'] };
    const first = { id: 'first', checks: [{ id: 'never', cel: 'false' }] };
    const run = await open({ needs: ['first'] }, { 'later.yaml': settings('fast') }, {}, [first, later]);
    save('left.yaml', service(80));
    await run.skip('first');
    expect(await told()).not.toContain('.yaml');
    save('one.yaml', settings('one'));
    save('two.yaml', settings('two'));
    await bench.play(['kubectl apply -f two.yaml']);
    expect(await told()).not.toContain('.yaml');
  });

  test('is not named if it is only to be written, is a request, or is input for Helm or Kustomize', async () => {
    const isWritten = { id: 'written', file: { path: 'pod.yaml', cel: 'true' } };
    await open({ checks: [IS_FAST, isWritten], solve: [{ write: 'for-pipeline.yaml', content: '' }] });
    for (const name of ['pod.yaml', 'for-pipeline.yaml', 'chart/templates/pod.yaml', 'base/pod.yaml'])
      save(name, pod());
    save('chart/Chart.yaml', 'apiVersion: v2\nname: web\n');
    save('binding.yaml', manifest('Binding', 'web', { target: { kind: 'Node', name: 'worker-1' } }));
    save('base/kustomization.yaml', 'resources: [pod.yaml]\n');
    for (const [index, text] of ['', '- a\n- ~\n', '&a [*a]', '{', '\0', '~\n---\n3\n'].entries())
      save(`odd-${index}.yaml`, text);
    expect(await told()).not.toContain('.yaml');
    save('web.yaml', settings('fast'));
    expect(await told()).toContain(APPLY);
  });

  test('is not named if its apply would undo a planned fault', async () => {
    const target = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'db', namespace: 'default' } };
    const setTo = (mode: string) => ({ patch: { ...target, data: { mode } } });
    const faults = [{ id: 'off', inject: setTo('down'), revert: setTo('up') }];
    const more = { faults, setup: [{ apply: 'files/db.yaml' }] };
    await open({ faults: ['off'] }, { 'db.yaml': settings('up', 'db') }, more);
    save('db.yaml', `${settings('up', 'db')}---\n${service(80)}`);
    expect(await told()).not.toContain('.yaml');
    save('web.yaml', settings('fast'));
    expect(await told()).toContain(APPLY);
  });

  test('is not named untouched if it repairs the fault that the learner is to find', async () => {
    const given = { apply: 'files/web.yaml' };
    const faults = [{ id: 'gone', inject: { delete: 'files/web.yaml' }, revert: given, repairedByLearner: true }];
    await open({ faults: ['gone'], solve: [APPLY] }, { 'web.yaml': settings('fast') }, { faults, setup: [given] });
    expect(await told()).not.toContain('.yaml');
    save('web.yaml', settings('quick'));
    expect(await told()).toContain(APPLY);
  });

  test('is named beside a broken rule, if a field was removed from an applied copy of an export', async () => {
    const marked = { kind: 'ConfigMap', metadata: { name: 'web', annotations: { default: 'true' } } };
    await open({
      constraints: [
        { id: 'plain', name: 'It is no default', absent: marked, failure_message: 'Remove the annotation.' },
      ],
    });
    await bench.play([
      'kubectl create configmap first --from-literal=mode=fast',
      'kubectl annotate configmap first default=true',
      'kubectl get configmap first -o yaml > web.yaml',
      { edit: 'web.yaml', replace: 'name: first', with: 'name: web' },
      APPLY,
    ]);
    expect(await told()).not.toContain('web.yaml');
    await bench.play([{ edit: 'web.yaml', replace: '    default: "true"\n', with: '' }]);
    expect(await told()).toMatch(/^`web\.yaml` differs.*Remove the annotation.*Details: .*default/s);
  });

  test('says in which namespace it has landed', async () => {
    await open();
    save('web.yaml', settings('slow'));
    await bench.play([APPLY, 'kubectl create namespace other']);
    save('web.yaml', settings('fast'));
    await bench.play([`${APPLY} -n other`]);
    expect(await told()).toContain(`is applied in namespace \`other\`, and not in \`default\`. Run \`${APPLY}\`.`);
  });

  test("is named if it is in a Kustomize folder of the learner's own", async () => {
    await open({ solve: [APPLY] });
    save('mine/kustomization.yaml', 'resources: [settings.yaml]\n');
    save('mine/settings.yaml', settings('slow'));
    expect(await told()).toMatch(/defines ConfigMap `web`.* Run `kubectl apply -k mine`/);
    await bench.play(['kubectl apply -k mine']);
    expect(await told()).not.toContain('kubectl');
    save('mine/settings.yaml', settings('fast'));
    expect(await told()).toMatch(/differs.* Run `kubectl apply -k mine`/);
  });

  test('gets the command of an overlay or a patch, where the step uses one', async () => {
    const patch = 'kubectl patch configmap web --patch-file mode.yaml';
    const files = { 'prod/kustomization.yaml': 'resources: [web.yaml]\n', 'prod/web.yaml': settings('slow') };
    await open({ solve: ['kubectl apply -k prod', patch] }, files);
    await bench.play(['kubectl apply -k prod']);
    expect(await told()).not.toContain('kubectl');
    save('prod/web.yaml', settings('quick'));
    expect(await told()).toContain('Run `kubectl apply -k prod`.');
    await bench.play(['kubectl apply -k prod']);
    save('mode.yaml', 'data: { mode: other }\n');
    expect(await told()).toContain(`Run \`${patch}\`.`);
    await bench.play([patch]);
    expect(await told()).not.toContain('kubectl');
  });

  test("gets Helm's command if it is a release's values file or template", async () => {
    const upgrade = 'helm upgrade --install web ./chart -f mine.yaml';
    const template = settings('MODE').replace('MODE', '{{ .Values.mode }}');
    const files = {
      'chart/Chart.yaml': 'apiVersion: v2\nname: web\nversion: 1.0.0\n',
      'chart/templates/web.yaml': template,
    };
    await open({ solve: ['helm install web ./chart -f mine.yaml'] }, files);
    const edits = [
      ['mine.yaml', 'mode: slow\n'],
      ['mine.yaml', 'mode: quick\n'],
      ['chart/values.yaml', 'mode: none\n'],
      ['chart/templates/web.yaml', `\uFEFF${template}  more: "1"\r\n`],
    ] as const;
    for (const [name, text] of edits) {
      save(name, text);
      expect(await told()).toContain(`\`${name}\` differs from the cluster. Run \`${upgrade}\`.`);
      await bench.play([upgrade]);
      expect(await told()).not.toContain('.yaml');
    }
  });

  test("is named while the editor's text is not saved", async () => {
    const run = await open({ solve: [{ write: 'Dockerfile', content: '' }] });
    const toldWith = async (name: string, text: string): Promise<string | undefined> => {
      await run.grader.gradeWork(run.step('do'), {
        ...run.context(),
        drafts: () => ({ texts: new Map([[name, text]]) }),
      });
      return run.grader.resultsOf(run.step('do')).get('fast')?.unapplied;
    };
    save('web.yaml', settings('slow'));
    await bench.play([APPLY]);
    expect(await toldWith('web.yaml', settings('fast'))).toBe(
      `**\`web.yaml\` has unsaved changes.** Save it, and then run \`${APPLY}\`.`,
    );
    expect(await toldWith('web.yaml', settings('slow'))).toBeUndefined();
    expect(await toldWith('notes.txt', 'a note')).toBeUndefined();
    expect(await toldWith('Dockerfile', 'FROM nginx')).toMatch(/^\*\*`Dockerfile` has unsaved changes\.\*\* Commands/);
  });
});
