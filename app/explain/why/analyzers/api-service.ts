import type { APIService } from '../../../contracts/k8s/index.ts';
import { conditionOf, formatCondition } from '../../objects/conditions.ts';
import { callFails } from '../causes/api-server-calls.ts';
import { about, resultOf, type Analyzer } from '../finding.ts';

export const apiServiceAnalyzer: Analyzer<APIService> = {
  kinds: ['APIService'],
  analyze(api, context) {
    const { namespace, name, port } = api.spec?.service ?? {};
    if (!name) return undefined;
    const available = conditionOf(api, 'Available');
    const reported = available?.status === 'False' ? about(api, formatCondition(available)) : undefined;
    return resultOf(
      callFails({ namespace, name, port }, context) ?? reported,
      api,
      `The API ${api.metadata.name} is unavailable.`,
    );
  },
};
