// Services, claims and nodes.
import { waited } from '../../../shared/elapsed.ts';
import { agree, named, objectsOf, type Teller } from './phrases.ts';

export const routed: Teller = (fact) => ({
  title: 'Service finds Pods',
  // Whether traffic arrives also depends on the port and on policies, of which this fact knows nothing.
  summary: `${objectsOf(fact)} ${agree(fact, 'is ready and matches', 'are ready and match')} ${named(fact.subject)}, so the Service lists ${agree(fact, 'it as a target', 'them as targets')} for its traffic.`,
});

export const unrouted: Teller = (fact) => ({
  title: 'No more traffic',
  summary: `${named(fact.subject)} leads only to ready Pods that match it, so ${objectsOf(fact)} ${agree(fact, 'gets', 'get')} no more traffic.`,
});

export const unmatched: Teller = ({ subject }) => ({
  title: 'No Pod matches',
  // A Pod that is still starting may match a moment later, in another command's journey.
  summary: `No ready Pod matched ${named(subject)} at that moment, so it had nowhere to send traffic.`,
});

export const addressed: Teller = ({ subject, message }) => ({
  title: 'It gets an address',
  summary: `${named(subject)} asks for a load balancer, so Kubernetes gives it the address ${message}.`,
});

export const bound: Teller = ({ subject }) => ({
  title: 'The claim is bound',
  summary: `A volume fits ${named(subject)}, so Kubernetes binds the two.`,
});

export const silent: Teller = ({ subject }) => ({
  title: 'Heartbeats stop',
  summary: `${subject?.name} stopped sending heartbeats. At first, it still counted as Ready.`,
  isBefore: true,
  failed: true,
});

export const notReady: Teller = ({ subject, grounds, variant }) => {
  const symptom = variant === 'Unknown' ? 'has sent no heartbeat for too long' : 'reports that it cannot run Pods';
  return {
    title: grounds?.waitedMs ? `NotReady after ${waited(grounds.waitedMs)}` : 'NotReady',
    summary: `${grounds?.plain ?? `${subject?.name} ${symptom}`}, so Kubernetes marks it NotReady.`,
  };
};

export const nodeReady: Teller = ({ subject }) => ({
  title: 'The node is Ready',
  summary: `${subject?.name} reports that it is healthy, so it is Ready for Pods.`,
});
