// The five questions as a page of the reference: one side of a sheet for an app, and one for the cluster.
import { ROUTE_PAGE } from '../../contracts/lab/reference.ts';
import {
  copiesOf,
  element,
  examinations,
  numbered,
  paragraph,
  suspectsOf,
  symptomsOf,
  text,
  type Part,
} from './route-parts.ts';
import { APP_SIDE, CHAIN, CLUSTER_SIDE, EXAMINE, QUESTIONS, type Question } from './route.ts';

function pathOf(bodyOf: (question: Question) => Part[]): Part {
  const questions = QUESTIONS.map((question, index) =>
    element(
      'li',
      {},
      element('h3', { class: 'question' }, ...numbered(index, question.title)),
      element('div', { class: 'body' }, ...bodyOf(question)),
    ),
  );
  return element('ol', { class: 'path' }, ...questions);
}

function boxOf(name: string, { title, introduction }: typeof CHAIN | typeof EXAMINE, content: Part): Part {
  return element('div', { class: `box ${name}` }, element('h3', {}, text(title)), paragraph(introduction), content);
}

const closingOf = (sentences: readonly string[]): Part =>
  element('div', { class: 'closing' }, ...sentences.map(paragraph));

export const routeSides = (): Part[] => [
  element(
    'div',
    { class: 'route side for-app' },
    element('h2', {}, text(APP_SIDE.title)),
    paragraph(APP_SIDE.introduction),
    pathOf(({ app }) => app.map((symptoms) => symptomsOf(symptoms))),
    boxOf('chain', CHAIN, copiesOf()),
    closingOf(APP_SIDE.closing),
  ),
  element(
    'div',
    { class: 'route side for-cluster' },
    element('h2', { id: ROUTE_PAGE.clusterLink.slice('#'.length), tabIndex: -1 }, text(CLUSTER_SIDE.title)),
    paragraph(CLUSTER_SIDE.introduction),
    pathOf(({ cluster }) => suspectsOf(cluster)),
    boxOf('examine', EXAMINE, examinations()),
    closingOf(CLUSTER_SIDE.closing),
  ),
];
