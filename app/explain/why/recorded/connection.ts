import type { ConnectionAttempt } from '../../../cluster/visitors.ts';
import type { Service, Stored } from '../../../contracts/k8s/index.ts';
import { nodeDown } from '../causes/node-down.ts';
import { firstFinding, type Finding } from '../finding.ts';
import type { Inquiry } from './history.ts';
import { dependencyDown, outageOf, restarted } from './outage.ts';
import { overloaded } from './overload.ts';
import { readyTooEarly, stoppedTooEarly } from './races.ts';

/** A proxy answers with these in place of a server that did not. */
const NO_ANSWER_CODES = [undefined, 502, 504];

/**
 * Why the last connection of a request failed, from what was recorded at its destination.
 * @param services those through which it went, or should have gone on
 */
export function recordedCause(
  { address, port, outcome }: ConnectionAttempt,
  code: number | undefined,
  services: readonly Stored<Service>[],
  inquiry: Inquiry,
): Finding | undefined {
  const { context, history } = inquiry;
  const outage = (): Finding | undefined => firstFinding(services, (service) => outageOf(service, inquiry));
  const record = history.podAt(address);
  const container = record && history.serverOf(record, port);
  if (!record || !container || outcome === 'lost' || nodeDown(record.pod.spec?.nodeName, context)) return outage();
  const server = { record, container, port };
  if (outcome !== 'connected')
    return (
      restarted(record, container, inquiry) ??
      readyTooEarly(server, inquiry) ??
      // Without another ready Pod, no hook would have helped.
      outage() ??
      stoppedTooEarly(server, false, inquiry)
    );
  const elsewhere = dependencyDown(record, container, inquiry) ?? outage();
  if (elsewhere || !NO_ANSWER_CODES.includes(code)) return elsewhere;
  return (
    restarted(record, container, inquiry) ??
    stoppedTooEarly(server, true, inquiry) ??
    overloaded(record, container, inquiry)
  );
}
