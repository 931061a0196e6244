// The pieces from which the five questions are drawn. They are nodes of a Markdown tree, so the picture can stand
// wherever text can, its commands act like any others, and it needs no script. `route.css` lays them out.
import type { RootContent } from 'mdast';
import { fromMarkdown } from 'mdast-util-from-markdown';
import { ANY_NODE } from '../../contracts/lab/index.ts';
import { CHAIN, EXAMINE, type Look, type Sign, type Suspects, type Symptoms } from './route.ts';

export type Part = RootContent;
type Attributes = Readonly<Record<string, string | number | boolean>>;

export const text = (value: string): Part => ({ type: 'text', value });

/** Line breaks between the children keep their words apart for the search and for speech. */
export function element(tag: string, attributes: Attributes, ...children: readonly Part[]): Part {
  const spaced = children.flatMap((child, index) => (index === 0 ? [child] : [text('\n'), child]));
  return { type: 'routePart', data: { hName: tag, hProperties: attributes }, children: spaced } as unknown as Part;
}

export const paragraph = (markdown: string): Part => fromMarkdown(markdown).children[0]!;

/** The circle with a question's number, and its title. */
export const numbered = (index: number, title: string): Part[] => [
  element('span', { class: 'number' }, text(String(index + 1))),
  element('span', { class: 'title' }, text(title)),
];

function signsOf(signs: readonly Sign[]): Part {
  const links = signs.map(([seen, entry]) => element('a', { href: `reference:${entry}` }, text(seen)));
  return element('ul', { class: 'signs' }, ...links.map((link) => element('li', {}, link)));
}

/** A context and a node belong to no namespace. */
const NEEDS_NAMESPACE = /^kubectl (?!config |describe node |get nodes|.* -n )/;

function commandOf(command: string, namespace?: string): Part {
  const isOnNode = !command.startsWith('kubectl ');
  // What follows `--` is for the container.
  const value = namespace && NEEDS_NAMESPACE.test(command) ? command.replace(/ -- |$/, ` -n ${namespace}$&`) : command;
  const code: Part = {
    type: 'inlineCode',
    value,
    ...(isOnNode && { data: { hProperties: { dataMachine: ANY_NODE } } }),
  };
  return element('p', { class: 'run' }, code);
}

const lookOf = ({ read, commands }: Look, namespace?: string): Part[] => [
  paragraph(read),
  ...commands.map((command) => commandOf(command, namespace)),
];

export function symptomsOf(symptoms: Symptoms, namespace?: string): Part {
  const label = element('p', { class: 'label' }, text(symptoms.label));
  return element('div', { class: 'symptoms' }, label, signsOf(symptoms.signs), ...lookOf(symptoms, namespace));
}

export function suspectsOf(suspects: Suspects, namespace?: string): Part[] {
  const answers = suspects.answers.map(([seen, meaning]) => element('li', {}, paragraph(`*${seen}:* ${meaning}`)));
  return [element('div', {}, ...lookOf(suspects, namespace)), element('ul', { class: 'answers' }, ...answers)];
}

export function copiesOf(namespace?: string): Part {
  const box = (name: string): Part => element('p', { class: 'copy' }, text(name));
  const links = CHAIN.copies.map(({ name, command, signs }) =>
    element('li', {}, box(name), element('div', { class: 'between' }, commandOf(command, namespace), signsOf(signs))),
  );
  return element('ol', { class: 'copies' }, ...links, element('li', {}, box(CHAIN.end)));
}

export function examinations(): Part {
  const steps = EXAMINE.steps.map((step) =>
    element('li', {}, element('p', { class: 'step' }, text(step.title)), ...lookOf(step)),
  );
  return element('ol', { class: 'examinations' }, ...steps);
}
