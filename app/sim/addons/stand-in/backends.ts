import type { Pod, Service } from '../../../contracts/k8s/index.ts';
import type { ObjectReader, StandInCheck } from '../../apiserver/interfaces.ts';
import { findImage } from '../../images/catalogue.ts';
import type { ProgramControls } from '../../linux/processes/controls.ts';
import { notSimulatedMessage } from '../../../shared/not-simulated-message.ts';
import { selects } from './ports.ts';

/** Such as a certificate that another stand-in will never issue. */
function waitsForSecret({ metadata, spec, status }: Pod, reader: ObjectReader): boolean {
  const names = (spec?.volumes ?? []).flatMap(({ secret }) => (secret?.optional ? [] : (secret?.secretName ?? [])));
  return status?.phase === 'Pending' && names.some((name) => !reader.get('secrets', metadata?.namespace, name));
}

export function standInCheck(reader: () => ObjectReader, controls: ProgramControls | undefined): StandInCheck {
  const isStandIn = (image = ''): boolean =>
    (controls?.images?.find(image) ?? findImage(image))?.image.missingProgram !== undefined;
  return (target, what, effect) => {
    const service = target?.name && reader().get<Service>('services/specs', target.namespace, target.name);
    if (!service) return undefined;
    const pods = reader()
      .list<Pod>('pods', target.namespace)
      .filter((pod) => selects(service, pod));
    const standIn = pods.flatMap(({ spec }) => spec?.containers ?? []).find(({ image }) => isStandIn(image))?.image;
    if (!standIn) return undefined;
    const notice = { kind: 'image', what, standIn, remedy: `Its server is a stand-in, so ${effect}.` } as const;
    controls?.notSimulated.report(notice);
    return { message: notSimulatedMessage(notice), isExcused: pods.every((pod) => waitsForSecret(pod, reader())) };
  };
}
