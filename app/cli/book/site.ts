// The pages of the book's website, as data.
import type { PageLink, SiteMap, SitePage, SitePlan } from '../../contracts/lab/site.ts';
import { Course, emptyChapter } from '../../course/index.ts';
import { formatProblem } from '../../course/loader/front-matter.ts';
import { figureProblems, withFigures } from '../../course/figures/figures.ts';
import { summaryOf } from '../../course/run/views.ts';
import { TaskLibrary } from '../../practice/index.ts';
import { GOALS } from '../../shared/goals/goals.ts';
import { minutesLeftIn, planOf } from '../../shared/goals/plan.ts';
import { blankRecords } from '../labs-tool/blank-records.ts';
import { referencePages } from './reference-pages.ts';
import type { LinkedDocument, NamedPage } from './site-search.ts';
import { situationDocuments, whatIfPage } from './what-if-page.ts';

/** The index shows this chapter's first figure. */
const SAMPLE_CHAPTER = 'switch-it-on';

interface Site {
  readonly map: SiteMap;
  readonly pages: readonly SitePage[];
  readonly documents: readonly LinkedDocument[];
  readonly namedPages: readonly NamedPage[];
}

/** @throws if a chapter, a figure or a link is broken @public */
export function siteOf(labs: string, homepage: string | undefined): Site {
  const course = new Course(labs);
  course.dispose();
  const problems = [...course.problems, ...course.chapters.flatMap((one) => figureProblems(one.blocks, one.folder))];
  if (problems.length > 0) throw new Error(problems.map(formatProblem).join('\n'));

  const plans = plansOf(labs, course);
  const { featured: entries, others, linkOf } = referencePages(course);
  const featured = [...entries, whatIfPage(labs)];
  const chapters = course.chapters.map((loaded) => {
    const { id, title, summary, track } = summaryOf(loaded, emptyChapter(), true);
    return { id, title, summary, track };
  });
  const pages = [
    indexPage(course, plans),
    ...chapters.map(({ id }) => chapterPage(course, id)),
    ...plans.map(planPage),
    ...featured,
    ...others,
  ];
  const twice = pages.find((page) => page !== pages.find(({ link }) => link === page.link));
  if (twice) throw new Error(`Two pages would be written to ${twice.link}. Give the chapter another id.`);
  return {
    map: { chapters, homepage, featured: linksTo(featured), plans: linksTo(plans), reference: linksTo(others) },
    pages: pages.map((page) => withLinks(page, linkOf)),
    documents: [
      ...course.reference.searchable.map((one) => ({ ...one, link: linkOf(one.id) })),
      ...featured.flatMap(situationDocuments),
    ],
    namedPages: pages.flatMap(namedPage),
  };
}

/** The pages that have no document in the search's index. */
function namedPage({ link, title, description: excerpt, content }: SitePage): NamedPage[] {
  const page = { link, title, excerpt, names: [title] };
  if (content.type === 'what-if') return [{ ...page, section: 'Practice' }];
  if (content.type === 'glossary' || content.type === 'topics') return [{ ...page, section: 'Reference' }];
  if (content.type !== 'plan') return [];
  const { exam } = GOALS[content.plan.id];
  return [{ ...page, section: 'Plan', names: exam ? [exam, 'exam'] : [title, `${content.plan.id} plan`] }];
}

const linksTo = (pages: readonly PageLink[]): PageLink[] => pages.map(({ title, link }) => ({ title, link }));

/** In the app, these links open the reference pane. */
const withLinks = (page: SitePage, linkOf: (id: string) => string): SitePage =>
  JSON.parse(
    JSON.stringify(page).replaceAll(/(?<=<a href=\\")reference:([\w/-]+)/g, (_, id: string) => linkOf(id)),
  ) as SitePage;

function indexPage(course: Course, plans: readonly SitePlan[]): SitePage {
  const { blocks, folder } = course.find(SAMPLE_CHAPTER);
  const figures = blocks.flatMap((block) => (block.type === 'figure' ? { type: block.type, id: block.id } : []));
  const [sample] = withFigures(figures.slice(0, 1), folder);
  return {
    link: 'index.html',
    title: 'See how Kubernetes really works',
    description: 'A book that takes you from your first Pod to running and securing a cluster, one idea at a time.',
    sections: [],
    content: { type: 'index', plans, sample },
  };
}

function chapterPage(course: Course, id: string): SitePage {
  const reading = course.reading(id);
  const { title, summary, sections } = reading;
  return { link: `${id}.html`, title, description: summary, sections, content: { type: 'chapter', reading } };
}

function plansOf(labs: string, course: Course): SitePlan[] {
  const records = blankRecords(labs, course.chapters, new TaskLibrary(labs).summaries);
  return Object.values(GOALS).map((goal) => {
    const plan = planOf(goal, records);
    const stages = plan.stages.map(({ title, outcome, items }) => ({
      title,
      outcome,
      items: items.map((item) => ({ kind: item.kind, id: item.id, title: item.title })),
    }));
    return { id: goal.id, title: goal.title, link: `plan-${goal.id}.html`, minutes: minutesLeftIn(plan.items), stages };
  });
}

const planPage = (plan: SitePlan): SitePage => ({
  link: plan.link,
  title: plan.title,
  description: 'The chapters for this goal, in an order in which each builds on those before it.',
  sections: [],
  content: { type: 'plan', plan },
});
