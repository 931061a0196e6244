// A commit's way from a push into the cluster, which no request shows.
import type { GitStep } from '../../contracts/trace/git-step.ts';
import type { TraceEvent } from '../../contracts/trace/index.ts';
import type { Fact } from './beats/fact.ts';
import type { HopDraft } from './hop-draft.ts';
import { refOf } from './words.ts';

export const GIT_TITLES: Readonly<Record<string, string>> = {
  pushed: 'You pushed',
  fetched: 'Flux fetches',
  applying: 'Flux applies',
  correcting: 'Flux corrects drift',
} satisfies Record<GitStep['step'], string>;

export const gitStepOf = ({ detail }: TraceEvent): GitStep | undefined => detail?.['git'] as GitStep | undefined;

export function tellGitStep(event: TraceEvent, { step, commit, subject }: GitStep): { hop: HopDraft; fact: Fact } {
  const { from, to, label } = event;
  const object = refOf(event);
  const message = {
    pushed: `You pushed commit ${commit}, "${subject}". The cluster does not know of it yet.`,
    fetched: `Flux's source-controller checks the repository, and fetches commit ${commit}.`,
    applying: `Flux's kustomize-controller reads commit ${commit}, and applies what differs from the cluster.`,
    correcting: `The cluster no longer matches commit ${commit}, so Flux applies it again.`,
  }[step];
  const wording = { key: label, message: label, badge: `commit ${commit}`, say: () => message };
  return {
    hop: { ...wording, stage: 'reconcile', act: 'queue', component: from, from, to, object },
    fact: { type: 'git', variant: step, component: from, object, subject: object, message },
  };
}
