import type { WhyMode } from '../../contracts/explain/diagnosis.ts';
import type { Verdict } from '../../contracts/ipc/assistance.ts';
import type { MapFeatureFactory } from './feature.ts';
import type { KubeObject, Pod } from '../../contracts/k8s/index.ts';
import { followRequest } from '../../explain/request/follow.ts';
import { INTERNET, podSource, sourceNodes } from '../../explain/request/source.ts';
import { sharedTones } from './shared-tones.ts';

const MAX_SOURCES = 30;
const MODES: Readonly<Record<Verdict, WhyMode>> = { allow: 'on', 'counts-as-help': 'hint', refuse: 'off' };

/** Serves Why and Follow a request. */
export const whyFeature: MapFeatureFactory = (feature) => {
  const { explanations, gate } = feature;
  const { why } = explanations;
  const tones = sharedTones(feature);
  const isFree = (): boolean => gate.verdict('diagnosis') === 'allow';
  return {
    handlers: {
      async 'why:ask'({ object, acceptHint }) {
        const mode = MODES[gate.verdict('diagnosis')];
        const mayAnswer = mode === 'on' || (mode === 'hint' && acceptHint);
        return { mode, diagnosis: mayAnswer ? await why.diagnose(object) : undefined };
      },
      'why:problems': async () => (await tones()).problems,
      'why:marks': async () => (await tones()).marks,
      'why:flags': async () => (await tones()).flags,
      async 'request:sources'({ object }) {
        const context = await why.investigation();
        const isNear = ({ metadata }: KubeObject): boolean => metadata.namespace === object.namespace;
        const pods = context.objects
          .list<Pod>('Pod')
          .filter((pod) => pod.status?.phase === 'Running' && (isNear(pod) || pod.metadata.namespace !== 'kube-system'))
          .sort((a, b) => Number(isNear(b)) - Number(isNear(a)));
        const inside = [
          ...sourceNodes(context).slice(0, MAX_SOURCES),
          ...pods.slice(0, MAX_SOURCES).map((pod) => podSource(pod).name),
        ];
        return ['Ingress', 'HTTPRoute'].includes(object.kind) ? [INTERNET, ...inside] : [...inside, INTERNET];
      },
      'request:follow': ({ url, from }) => followRequest(explanations, url, { from, withCauses: isFree() }),
    },
  };
};
