import { expect, test } from 'vitest';
import { lineOf, type LineInput } from './line.ts';

const pod = (name: string) => ({ kind: 'Pod', namespace: 'default', name });
const beat = (summary: string, state: string, of: unknown) => ({
  summary,
  failed: state !== 'healthy',
  effects: [of],
  claim: { state, of: [of] },
});
const ready = (name: string) => beat(`${name} is ready`, 'healthy', pod(name));
const fails = (name: string) => beat(`${name} fails`, 'unhealthy', pod(name));
const gone = (name: string) => ({ ...beat(`${name} is gone`, 'gone', pod(name)), failed: false });
const down = (id: string) => beat(`${id} is down`, 'unhealthy', id);
const refused = beat('refused', 'refused', pod('good'));
const noNode = { ...fails('bad'), claim: { ...fails('bad').claim, stuckAt: 'scheduling' } };
const created = (name: string) => ({ summary: 'created', cause: 'you', effects: [pod(name)] });
const overlay = (weight: string) => ({ overlay: { weight, text: 'overlay' } });
const wait = { sentence: 'wait' };

const waitOf = (about: object) => ({ sentences: { wait: { ...wait, about: [about] } } });

const present = {
  cluster: {
    pods: ['good', 'bad', 'probed'].map((name) => ({ ...pod(name), uid: name, node: 'a', ready: name !== 'bad' })),
    parts: [
      { id: 'etcd', running: true },
      { id: 'kubelet/a', running: false },
    ],
  },
  timers: { probes: [{ podUid: 'probed', last: false }] },
};

/** The latest command's beats, what else there is to say, and the line. */
const CASES: Record<string, [object[], object, string]> = {
  'the last word': [[created('good'), ready('good')], {}, 'good is ready'],
  'an object that the filter hides': [
    [created('good'), ready('good')],
    { scope: { namespace: 'shop' } },
    'Your command was about Pod good in the namespace default, but the namespace filter shows only shop.',
  ],
  'an object that the filter shows': [
    [created('good'), ready('good')],
    { scope: { namespace: 'default' } },
    'good is ready',
  ],
  'a failure that remains': [[fails('bad'), ready('good')], {}, 'bad fails'],
  'a failure that has passed': [[fails('good'), ready('good')], {}, 'good is ready'],
  'a failure that something else ended': [[fails('good')], {}, ''],
  'a Pod that has found a node, and is not ready yet': [[noNode], {}, ''],
  'a failure of a Pod that is gone': [[fails('gone')], {}, ''],
  'a deleted Pod': [[gone('old')], {}, 'old is gone'],
  'a deleted Pod that somebody has created again': [[gone('good')], {}, ''],
  'a Pod that is no longer ready': [[ready('bad')], {}, ''],
  'a ready Pod whose probe fails': [[fails('probed'), ready('probed')], {}, 'probed fails'],
  'a component that runs again': [[down('etcd')], {}, ''],
  'one refused object among others': [[refused, created('bad')], {}, 'refused'],
  'a refusal that a second try overcame': [[refused, created('good')], {}, 'created'],
  'a later command on a node': [[created('good')], { isSuperseded: true }, ''],
  'an outage, through commands on its node': [[down('kubelet/a')], { isSuperseded: true }, 'kubelet/a is down'],
  'a hidden fault': [[fails('bad')], { sentences: { symptom: 'symptom', wait } }, 'symptom'],
  'a replay': [[fails('bad')], { told: { summary: 'hop' } }, 'hop'],
  'a countdown': [[fails('bad')], { sentences: { wait } }, 'wait'],
  "a countdown of the command's Pod": [[fails('bad')], waitOf(pod('bad')), 'wait'],
  'a countdown of another Pod': [[fails('bad')], waitOf(pod('probed')), 'bad fails'],
  'a countdown beside a success': [[ready('good')], waitOf(pod('bad')), 'good is ready'],
  'a countdown after the command is over': [[fails('good')], waitOf(pod('bad')), 'wait'],
  'the silence of a stopped kubelet': [[down('kubelet/a')], waitOf({ kind: 'Node', name: 'a' }), 'wait'],
  'another command during a countdown': [[created('good')], { sentences: { wait } }, 'created wait'],
  'a refusal during a countdown': [[refused], { sentences: { wait }, gates: { isRefused: true } }, 'refused'],
  'a later request at the gates': [[ready('good')], { gates: { sentence: 'later' } }, 'later'],
  'a request': [[fails('bad')], { sentences: { wait, ...overlay('request') } }, 'overlay'],
  'a refusal after a request': [[refused], { sentences: overlay('request'), gates: { isRefused: true } }, 'refused'],
  'failing visitors': [[fails('bad')], { sentences: { wait, ...overlay('urgent') } }, 'overlay'],
  'visitors in spite of a failure': [[fails('bad')], { sentences: overlay('running') }, 'overlay bad fails'],
  'visitors who are off': [[ready('good')], { sentences: overlay('hint') }, 'good is ready'],
  'nothing but a hint': [[], { sentences: overlay('hint') }, 'overlay'],
  'an overlay': [[ready('good')], { sentences: overlay('state') }, 'overlay'],
  'an overlay in a step about a chain': [
    [ready('good')],
    { sentences: overlay('state'), isChain: true },
    'good is ready',
  ],
  'a mark in a step about a chain': [[ready('good')], { sentences: overlay('fault'), isChain: true }, 'overlay'],
  'a stopped component holds it up': [[fails('bad')], { ghosts: [{ state: 'blocked', stall: 'held up' }] }, 'held up'],
  'the next hop': [[created('bad')], { ghosts: [{ state: 'waiting', summary: 'next' }], showsHops: true }, 'next'],
};

test.each(Object.entries(CASES))('%s', (_name, [beats, rest, text]) => {
  const journey = { command: 'kubectl apply', effect: 'changed', beats, ghosts: 'ghosts' in rest ? rest.ghosts : [] };
  expect(lineOf({ present, sentences: {}, journey, ...rest } as unknown as LineInput).text).toBe(text);
});
