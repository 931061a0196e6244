import type { SitePage } from '../../contracts/lab/site.ts';
import { recordedRounds } from '../../practice/what-if/recorded-rounds.ts';
import { SituationLibrary } from '../../practice/what-if/situation-library.ts';
import { WHAT_IF_PAGE } from '../../shared/book/anchors.ts';

export function whatIfPage(labs: string): SitePage {
  const rounds = recordedRounds(new SituationLibrary(labs));
  return {
    ...WHAT_IF_PAGE,
    sections: rounds.map(({ title, anchor }) => ({ title, anchor })),
    content: { type: 'what-if', rounds },
  };
}
