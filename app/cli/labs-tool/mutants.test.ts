import { expect, it } from 'vitest';
import { parse } from 'yaml';
import type { SolutionLine } from '../../contracts/lab/index.ts';
import { changingMutantsOf, mutantsOf } from './mutants.ts';

const whatOf = (solve: SolutionLine[], statement = '') => mutantsOf(solve, statement).map(({ what }) => what);

it('drops each command that changes something', () => {
  const solve = [
    'kubectl get pods',
    'kubectl get pods > list',
    { wait: '5s' },
    { node: 'a', run: 'systemctl restart kubelet' },
  ];
  expect(whatOf(solve)).toEqual(['without kubectl get pods > list', 'without systemctl restart kubelet']);
  expect(mutantsOf(solve, '')[1]?.solve).toEqual(solve.slice(0, 3));
});

it('changes only the values that the statement gives', () => {
  const [, mutant, ...others] = mutantsOf(['kubectl autoscale deploy web --min=2 --max=9'], 'Run at most 9.');
  expect(mutant?.solve).toEqual(['kubectl autoscale deploy web --min=2 --max=10']);
  expect(others).toEqual([]);
});

it('widens a role', () => {
  expect(whatOf(['kubectl create role r --verb=list --resource=pods']).slice(1)).toEqual([
    'list,deletecollection instead of list',
    'pods,secrets instead of pods',
  ]);
});

it('makes one mistake at a time in a manifest', () => {
  const spec = { podSelector: { matchLabels: { app: 'a' } }, ingress: [{ ports: [{ port: 80 }] }] };
  const content = JSON.stringify({ kind: 'NetworkPolicy', spec });
  const specs = mutantsOf([{ write: 'p.yaml', content }], 'port 80').map(
    ({ solve }) => (parse((solve[0] as { content: string }).content) as { spec: unknown }).spec,
  );
  expect(specs).toEqual([
    { ...spec, podSelector: {} },
    { ...spec, ingress: [{ ports: [] }] },
    { ...spec, ingress: [{ ports: [{ port: 81 }] }] },
  ]);
});

it('leaves a selector alone that selects everything already', () => {
  expect(whatOf([{ write: 'p.yaml', content: 'kind: NetworkPolicy\nspec: { podSelector: {} }' }])).toEqual([]);
});

it('tells mutants with the same description apart', () => {
  const mutants = mutantsOf(['kubectl apply -f a.yaml', 'kubectl apply -f a.yaml'], '');
  expect(mutants.map(({ what }) => what)).toEqual([
    'without kubectl apply -f a.yaml',
    'without kubectl apply -f a.yaml (2)',
  ]);
});

it("changes the stated values in a step's edits, and leaves no line out", () => {
  const edit = { edit: 'a.yaml', replace: 'port: 80', with: 'port: 80\n  replicas: 3\n  paused: 7' };
  expect(changingMutantsOf([edit, 'kubectl apply -f a.yaml'], 'Run 3 Pods on port 80.')).toEqual([
    {
      what: 'in a.yaml, replicas is 4',
      solve: [{ ...edit, with: 'port: 80\n  replicas: 4\n  paused: 7' }, 'kubectl apply -f a.yaml'],
    },
  ]);
});
