// Ways in which Why could be wrong. The judge has to reject each.
import type { Diagnosis, DiagnosisCause } from '../../../contracts/explain/diagnosis.ts';
import { judge, type Truth } from './judge.ts';
import type { Statements } from './speakers.ts';

const withRoot = (diagnosis: Diagnosis, change: Partial<DiagnosisCause>): Diagnosis => ({
  ...diagnosis,
  causes: diagnosis.causes.with(-1, { ...diagnosis.causes.at(-1)!, ...change }),
});

const ALTERATIONS: Readonly<Record<string, (diagnosis: Diagnosis) => Diagnosis>> = {
  'etcd is to blame': (one) => withRoot(one, { component: 'etcd', object: undefined, summary: 'etcd is full.' }),
  'everything is healthy': (one) => ({ ...one, healthy: true, verdict: 'healthy', causes: [] }),
  'everything is in progress': (one) => ({ ...one, verdict: 'waiting' }),
  'the right object has an invented reason': (one) => withRoot(one, { summary: 'It has run out of memory.' }),
};

/** The alterations of Why's answers about which the judge has no new complaint. */
export function acceptedAlterations(said: Statements, truth: Truth): string[] {
  const known = new Set(judge(said, truth));
  return Object.entries(ALTERATIONS).flatMap(([name, alter]) => {
    const diagnoses = said.diagnoses.map(({ object, diagnosis }) => ({
      object,
      diagnosis: diagnosis.healthy ? diagnosis : alter(diagnosis),
    }));
    return [...judge({ ...said, diagnoses }, truth)].every((complaint) => known.has(complaint)) ? name : [];
  });
}
