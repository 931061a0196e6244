import type { APIService } from '../../../contracts/k8s/index.ts';
import { conditionOf, formatCondition } from '../../objects/conditions.ts';
import { callFails } from '../causes/api-server-calls.ts';
import { about, failureFirst, resultOf, type Analyzer } from '../finding.ts';

export const apiServiceAnalyzer: Analyzer<APIService> = {
  kinds: ['APIService'],
  analyze(api, context) {
    const { namespace, name, port } = api.spec?.service ?? {};
    if (!name) return undefined;
    const available = conditionOf(api, 'Available');
    const reported = available?.status === 'False' ? about(api, formatCondition(available)) : undefined;
    const because = failureFirst(callFails({ namespace, name, port }, context), reported);
    // The API server's own check may reach another replica, or may not have failed yet.
    const symptom =
      available?.status === 'True' ? 'still shows Available, but requests to it may fail' : 'is unavailable';
    return resultOf(because, api, `The API ${api.metadata.name} ${symptom}.`);
  },
};
