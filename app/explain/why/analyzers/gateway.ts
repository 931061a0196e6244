import { conditionOf, formatCondition, type StatusCondition } from '../../objects/conditions.ts';
import { GATEWAY_GROUP } from '../../objects/routes.ts';
import { operatorDown } from '../causes/operators.ts';
import { about, failureFirst, firstFinding, resultOf, type Analyzer } from '../finding.ts';
import { named } from '../words.ts';

interface Gateway {
  readonly spec?: { readonly gatewayClassName?: string };
  readonly status?: {
    readonly listeners?: readonly { readonly name: string; readonly conditions?: readonly StatusCondition[] }[];
  };
}

export const gatewayAnalyzer: Analyzer<Gateway> = {
  kinds: ['Gateway'],
  analyze(gateway, context) {
    const name = gateway.spec?.gatewayClassName;
    if (!name) return undefined;
    const isAccepted = conditionOf(gateway, 'Accepted')?.status !== 'Unknown';
    const cause = failureFirst(
      context.follow({ kind: 'GatewayClass', name }),
      operatorDown(GATEWAY_GROUP, 'gateways/status', context),
      firstFinding(gateway.status?.listeners, (listener) => {
        const failed = listener.conditions?.find(
          ({ type, status }) => status === (type === 'Conflicted' ? 'True' : 'False'),
        );
        return failed && about(gateway, `Its listener ${listener.name} reports ${formatCondition(failed)}`);
      }),
      isAccepted
        ? undefined
        : context.inProgress(gateway, `The controller of GatewayClass ${name} has not accepted it yet.`),
    );
    return resultOf(cause, gateway, `${named(gateway)} does not accept all of its traffic.`);
  },
};
