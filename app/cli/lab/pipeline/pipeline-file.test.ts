import { expect, test } from 'vitest';
import { argumentsOf, parsePipeline } from './pipeline-file.ts';

test('quotes group words', () => {
  expect(argumentsOf(`kubectl annotate -f "my app.yaml" note='a; b'`)).toEqual([
    'annotate',
    '-f',
    'my app.yaml',
    'note=a; b',
  ]);
});

test.each([
  ['sleep 5', 'only kubectl'],
  ['kubectl delete pods web', 'only kubectl'],
  ['kubectl -n get delete pods web', 'only kubectl'],
  ['kubectl -n=default delete get', 'only kubectl'],
  ['kubectl -n default', 'only kubectl'],
  ['kubectl --dry-run get delete pods web', 'after the subcommand'],
  ['kubectl --as admin get pods', '--as is not simulated'],
  ['kubectl -n --as=admin get pods', '-n needs a value'],
  ['kubectl -f ../other.yaml apply', 'inside the pipeline'],
  ['kubectl get pods | sort', 'without a shell'],
  ['kubectl get pods - kubectl get jobs', 'its own dash'],
  ['kubectl get "pods', 'not closed'],
  ['kubectl get pods --as=admin', '--as is not simulated'],
  ['kubectl get pods --kubeconfig other', '--kubeconfig is not simulated'],
  ['kubectl apply -f ../other.yaml', 'inside the pipeline'],
  ['kubectl apply -f=a.yaml,/b.yaml', 'inside the pipeline'],
  ['kubectl apply -f https://files.invalid/a.yaml', 'inside the pipeline'],
  ['kubectl get pods -o go-template-file=x', 'name, wide'],
])('%s is refused', (line, message) => {
  expect(() => argumentsOf(line)).toThrow(message);
});

test('a file from Windows is read, and onFailure may be empty', () => {
  const text = '\uFEFFserviceAccount: ci\r\nsteps:\r\n  - kubectl get pods\r\nonFailure:\r\n';
  expect(parsePipeline(Buffer.from(text, 'utf16le'))).toMatchObject({ steps: ['kubectl get pods'], onFailure: [] });
});

test.each([
  ['onfailure: []', 'onfailure'],
  ['onFailure: kubectl get pods', 'onFailure needs a list'],
  ['onFailure: [echo]', 'echo: '],
  ['steps: []', 'appears twice'],
])('the mistake in "%s" is named before anything runs', (line, message) => {
  expect(() => parsePipeline(`serviceAccount: ci\nsteps: [kubectl get pods]\n${line}`)).toThrow(message);
});

test.each(['-n default apply -f deploy', '--namespace=shop -o name get pods'])('flags may come first: %s', (line) => {
  expect(argumentsOf(`kubectl ${line}`)).toEqual(line.split(' '));
});

const GOOD = 'serviceAccount: ci\nsteps:\n  - kubectl get pods\n';
test.each([
  [/^line 1: .*non-breaking/, GOOD.replace(': ', ':\u00a0')],
  [/^line 3: .*non-breaking/, GOOD.replace('- ', '-\u00a0')],
  [/^line 1: .*Markdown/, '```yaml\n' + GOOD + '```'],
  [/^line 4: .*Markdown/, GOOD + '```'],
  [/^line 1: .*space is missing/, GOOD.replace(': ', ':')],
  [/^line 3: .*tab/, GOOD.replace('  ', '\t')],
  [/^line 4: .*dash/, `${GOOD}kubectl get jobs`],
  [/^line 2: there is no field step\./, GOOD.replace('steps', 'step')],
  [/^line 4: .*as UTF-8/, Buffer.from(`${GOOD}  - kubectl annotate pod web a=café`, 'latin1')],
  [/is empty/, '# later\n'],
])('a mistake in the text is named: %s', (message, source) => {
  expect(() => parsePipeline(source)).toThrow(message);
});
