// What `::route` stands for in a chapter: the five questions, folded so that one is open at a time.
import type { LeafDirective } from 'mdast-util-directive';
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
import { CHAIN, EXAMINE, QUESTIONS } from './route.ts';

const CONTENTS = ['nothing', 'commands', 'suspects'];
/** A name, or a variable that is filled in later. */
const NAMESPACE = /^(\$\{\w+\}|[a-z\d-]+)$/;

interface Folding {
  /** The browser keeps only one fold of a group open. */
  readonly group: string;
  readonly open: number | undefined;
  readonly namespace: string | undefined;
}

/** @throws with the line when the attributes make no picture */
export function routeQuote({ attributes, position }: LeafDirective): Part {
  const mistake = (message: string): Error => new Error(`line ${position?.start.line}: ${message}`);
  const given = (name: string): string | undefined => attributes?.[name] ?? undefined;
  function questionIn(name: string): number | undefined {
    if (given(name) === undefined) return undefined;
    const index = QUESTIONS.findIndex((_, at) => given(name) === String(at + 1));
    if (index < 0) throw mistake(`in ::route, ${name} is the number of a question, from 1 to ${QUESTIONS.length}`);
    return index;
  }
  const content = given('with') ?? 'commands';
  const open = questionIn('open');
  const stopped = questionIn('stopped');
  const line = given('line');
  const namespace = given('namespace');
  if (!CONTENTS.includes(content)) throw mistake(`::route comes with one of ${CONTENTS.join(', ')}`);
  if (namespace !== undefined && !NAMESPACE.test(namespace)) throw mistake(`"${namespace}" is no namespace`);
  if (stopped !== undefined || line !== undefined) {
    if (stopped === undefined || !line?.trim() || open !== undefined || given('with'))
      throw mistake('to show where it stopped, write only ::route{stopped=4 line="Reason: OOMKilled"}');
    return pictureOf('Where it stopped', stoppedAt(stopped, line));
  }
  if (content === 'nothing' && open !== undefined) throw mistake('::route{with=nothing} has nothing to open');
  const folding = { group: `route-${position?.start.offset}`, open, namespace };
  const rows = content === 'nothing' ? titles() : content === 'suspects' ? forCluster(folding) : forApp(folding);
  const link = paragraph(`[${ROUTE_PAGE.title}](reference:${ROUTE_PAGE.id}) has it all on one sheet.`);
  return pictureOf('The five questions', ...rows, element('div', { class: 'whole' }, link));
}

const pictureOf = (label: string, ...parts: readonly Part[]): Part =>
  element('section', { class: 'route quoted', role: 'group', ariaLabel: label }, ...parts);

const pathOf = (rows: readonly Part[]): Part => element('ol', { class: 'path' }, ...rows);

const rowOf = (index: number, ...after: readonly Part[]): Part =>
  element('p', { class: 'question' }, ...numbered(index, QUESTIONS[index]!.title), ...after);

const titles = (): Part[] => [pathOf(QUESTIONS.map((_, index) => element('li', {}, rowOf(index))))];

function foldOf(index: number, { group, open }: Folding, body: readonly Part[]): Part {
  return element(
    'details',
    { open: index === open, name: group },
    element('summary', { class: 'question' }, ...numbered(index, QUESTIONS[index]!.title)),
    element('div', { class: 'body' }, ...body),
  );
}

function forApp(folding: Folding): Part[] {
  const chain = element(
    'details',
    { class: 'chain' },
    element('summary', {}, text(CHAIN.title)),
    paragraph(CHAIN.introduction),
    copiesOf(folding.namespace),
  );
  const rows = QUESTIONS.map(({ app }, index) => {
    const body = app.map((symptoms) => symptomsOf(symptoms, folding.namespace));
    return element('li', {}, foldOf(index, folding, body), ...(index === QUESTIONS.length - 1 ? [chain] : []));
  });
  return [pathOf(rows)];
}

function forCluster(folding: Folding): Part[] {
  const rows = QUESTIONS.map(({ cluster }, index) =>
    element('li', {}, foldOf(index, folding, suspectsOf(cluster, folding.namespace))),
  );
  const examine = element(
    'details',
    { class: 'examine', name: folding.group },
    element('summary', { class: 'question' }, element('span', { class: 'title' }, text(EXAMINE.title))),
    element('div', { class: 'body' }, paragraph(`${EXAMINE.introduction} ${EXAMINE.loginInOrrery}`), examinations()),
  );
  return [pathOf(rows), examine];
}

function stoppedAt(stopped: number, line: string): Part {
  const verdict = (word: string): Part => element('span', { class: 'verdict' }, text(word));
  const evidence = element('div', { class: 'body' }, element('samp', {}, text(line)));
  const rows = QUESTIONS.map((_, index) => {
    if (index < stopped) return element('li', { class: 'passed' }, rowOf(index, verdict('yes')));
    if (index === stopped) return element('li', { class: 'stopped' }, rowOf(index, verdict('no')), evidence);
    return element(
      'li',
      { class: 'later' },
      rowOf(index, element('span', { class: 'visually-hidden' }, text('not asked'))),
    );
  });
  return pathOf(rows);
}
