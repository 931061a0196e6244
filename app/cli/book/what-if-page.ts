import type { SitePage } from '../../contracts/lab/site.ts';
import { plainText } from '../../course/reference/documents.ts';
import { recordedRounds } from '../../practice/what-if/recorded-rounds.ts';
import { SituationLibrary } from '../../practice/what-if/situation-library.ts';
import { WHAT_IF_PAGE } from '../../shared/book/anchors.ts';
import type { LinkedDocument } from './site-search.ts';

export function whatIfPage(labs: string): SitePage {
  const rounds = recordedRounds(new SituationLibrary(labs));
  return {
    ...WHAT_IF_PAGE,
    sections: rounds.map(({ title, anchor }) => ({ title, anchor })),
    content: { type: 'what-if', rounds },
  };
}

/** What the site's search knows of each situation on a page. Its outcome stays out, so that no hit gives it away. */
export function situationDocuments({ link, title: section, content }: SitePage): LinkedDocument[] {
  const situations = content.type === 'what-if' ? content.rounds.flatMap((round) => round.situations) : [];
  return situations.map(({ id, title, statement }) => ({
    id: `situation/${id}`,
    link: `${link}#${id}`,
    source: 'chapter',
    title,
    section,
    keywords: '',
    text: plainText([{ type: 'html', html: statement }]),
    landmarks: [],
  }));
}
