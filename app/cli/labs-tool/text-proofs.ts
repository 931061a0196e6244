// What can be proved of a chapter without a cluster.
import path from 'node:path';
import {
  ANY_NODE,
  COMPONENT_NAMES,
  LOCAL,
  type GlossaryEntry,
  type SolutionLine,
  type Step,
} from '../../contracts/lab/index.ts';
import { withoutRoute } from '../../shared/book/quoted-route.ts';
import { termFinder } from '../../shared/term-finder.ts';
import { matchesAnswer } from '../../grading/checks/typed-answer.ts';
import { needsWords } from '../../grading/sightings/needs-words.ts';
import type { LoadedChapter } from '../../course/index.ts';
import { keptChecksExist } from '../../course/gains.ts';
import { formatProblem } from '../../course/loader/front-matter.ts';
import { warningsOf } from '../../course/loader/loader.ts';
import { inlineHtml } from '../../course/loader/text.ts';
import { hidesDetails } from '../../grading/scene.ts';
import { shownLine } from '../../course/run/solution.ts';
import { figuresAreRight } from './figures/figure-jobs.ts';
import { incidentsHaveHints } from './incident-hints-proof.ts';
import { conditionsCanHold, nothingPromisesTime } from './feedback-proofs.ts';
import { loginsComeFirst } from './login-proof.ts';

export interface Surroundings {
  readonly chapters: readonly LoadedChapter[];
  readonly glossary: readonly GlossaryEntry[];
}

type TextProof = (loaded: LoadedChapter, course: Surroundings) => Iterable<string>;

/** A chapter that names its track is held to the course's standard. Older chapters keep passing without it. */
export const followsStandard = ({ chapter }: LoadedChapter): boolean => chapter.track !== undefined;

const commandsOf = (solve: readonly SolutionLine[]): string[] =>
  solve.filter((line) => typeof line === 'string').map(shownLine);
const withoutTags = (html: string): string => html.replaceAll(/<[^>]+>/g, '');
const htmlOf = ({ blocks }: LoadedChapter): string =>
  blocks.map((block) => ('html' in block ? block.html : '')).join('\n');
const gradedOf = ({ chapter }: LoadedChapter): Omit<Step, 'needs' | 'faults' | 'hints'>[] => [
  ...chapter.steps,
  ...chapter.drills.flatMap(({ pool }) => pool),
];

const PROGRAMS = new Set(
  'kubectl k lab helm cat ls cd cp mv rm echo grep exit etcdctl etcdutl crictl systemctl journalctl kubeadm apt-get apt-mark apt-cache ssh openssl docker curl sed'.split(
    ' ',
  ),
);

const POINT_TARGET = new RegExp(`^(${COMPONENT_NAMES.join('|')}|(Node|Pod)/[^/\\s]+)$`);

function* namesExist({ chapter, blocks }: LoadedChapter): Iterable<string> {
  const ids = chapter.steps.map(({ id }) => id);
  for (const id of ids) {
    const tasks = blocks.filter((block) => block.type === 'task' && block.step === id);
    if (tasks.length !== 1) yield `step ${id} needs exactly one :::task{#${id}} in the text`;
  }
  for (const id of chapter.removedSteps ?? [])
    if (ids.includes(id)) yield `the id of the removed step ${id} is used again`;
  for (const { id } of chapter.drills) {
    if (!blocks.some((block) => block.type === 'drill' && block.drill === id))
      yield `drill ${id} needs a :::drill{#${id}} in the text`;
  }
  for (const block of blocks) {
    if ('step' in block && !ids.includes(block.step)) yield `there is no step ${block.step}`;
    if (block.type === 'html' && block.spoils !== undefined && !ids.includes(block.spoils))
      yield `a spoiler needs a step, and there is no step "${block.spoils}"`;
    if (block.type === 'predict' && block.point && !POINT_TARGET.test(block.point))
      yield `${block.point} is no component, Node/NAME or Pod/NAME to point at`;
    if (block.type !== 'command' || block.machine !== LOCAL) continue;
    for (const line of block.command.split('\n')) {
      if (line.startsWith('git ') && chapter.setup.some((action) => action['git.create'])) continue;
      if (!PROGRAMS.has(line.trim().split(/\s/)[0]!)) yield `a learner may not have the command ${line}`;
    }
  }
}

function* hintsDoNotTell({ chapter }: LoadedChapter): Iterable<string> {
  const plain = (text: string): string => text.replace(/\s+/g, ' ').toLowerCase();
  for (const { id, hints, solve } of chapter.steps) {
    for (const line of commandsOf(solve)) {
      if (hints.some((hint) => plain(hint).includes(plain(line))))
        yield `a hint of ${id} contains its solution: ${line}`;
    }
  }
}

export function* textSuffices(loaded: LoadedChapter, { chapters }: Surroundings): Iterable<string> {
  const shown = chapters
    .slice(0, chapters.indexOf(loaded) + 1)
    .flatMap((one) => [
      withoutTags(htmlOf(one)),
      ...one.blocks.map((block) => ('command' in block ? block.command : '')),
      ...one.chapter.steps.flatMap(({ hints }) => hints),
    ])
    .join('\n');
  for (const { id, solve } of gradedOf(loaded)) {
    for (const line of commandsOf(solve)) {
      const verb = line.split(/\s+/).slice(0, 2).join(' ');
      if (!shown.includes(verb)) yield `step ${id} needs "${verb}", which no text has shown`;
    }
  }
}

/** A term is defined where it is bold. Before that paragraph, only terms of earlier or needed chapters may be used. */
export function* termsAreDefined(loaded: LoadedChapter, { chapters, glossary }: Surroundings): Iterable<string> {
  const findTerms = termFinder(glossary);
  const termsIn = (html: string): GlossaryEntry[] => findTerms(withoutTags(html)).map(({ entry }) => entry);
  const boldIn = (html: string): GlossaryEntry[] => (html.match(/<strong>.*?<\/strong>/gs) ?? []).flatMap(termsIn);
  const position = chapters.indexOf(loaded);
  const notYet = new Set(chapters.slice(position).map(({ chapter }) => chapter.id));
  for (const needed of loaded.chapter.needs) notYet.delete(needed);
  const missing = new Set(glossary.filter(({ chapter }) => notYet.has(chapter)));
  for (const earlier of chapters.slice(0, position)) for (const entry of boldIn(htmlOf(earlier))) missing.delete(entry);
  // The five questions are the same in every chapter, and their signs lead to the reference.
  for (const paragraph of withoutRoute(htmlOf(loaded)).split(/<\/(?:p|ul|ol|table)>/)) {
    for (const entry of boldIn(paragraph)) missing.delete(entry);
    for (const entry of termsIn(paragraph.replaceAll(/<(code|h\d)\b.*?<\/\1>/gs, ' '))) {
      if (missing.delete(entry))
        yield `"${entry.term}" (glossary/${entry.chapter}.yaml) is used before it is defined: make it **bold** and explain it`;
    }
  }
  for (const { term, chapter } of missing) {
    if (chapter === loaded.chapter.id)
      yield `"${term}" is in glossary/${chapter}.yaml, but this chapter never defines it in **bold**`;
  }
}

function* meetsStandard(loaded: LoadedChapter): Iterable<string> {
  const { summary, objectives, steps, quiz } = loaded.chapter;
  if (!summary || objectives.length === 0) yield 'needs a summary and objectives';
  for (const { id, title } of steps) if (!title) yield `step ${id} needs a title`;
  for (const { id, checks, alternatives, wrong, passive, repair } of gradedOf(loaded)) {
    const work = checks.filter(({ answer }) => !answer);
    for (const check of work) if (!check.name) yield `check ${id}/${check.id} needs a name`;
    if (work.length > 0 && !passive && !repair && (alternatives.length === 0 || wrong.length === 0))
      yield `step ${id} needs an alternative and a wrong solution`;
    const spec = checks.find(({ answer }) => answer)?.answer;
    if (spec?.kind !== 'text') continue;
    for (const mistake of Object.keys(spec.wrong ?? {})) {
      if (spec.correct?.some((right) => matchesAnswer(mistake, right, spec)))
        yield `step ${id} accepts the wrong answer ${mistake}`;
    }
  }
  let longestIsRight = 0;
  for (const { question, answer, why, distractors } of quiz) {
    if (!why || distractors.some((one) => typeof one === 'string')) yield `every option needs a why: ${question}`;
    if (distractors.every((one) => (typeof one === 'string' ? one : one.text).length < answer.length)) longestIsRight++;
  }
  if (longestIsRight > quiz.length / 2) yield 'in most quiz questions the longest option is the right one';
}

const NODE_NAME = /^(control-plane|(control-plane|worker|member)-\d+|\$\{\w+\})$/;

function* machinesExist(loaded: LoadedChapter): Iterable<string> {
  const named = [
    ...loaded.blocks.flatMap((block) => (block.type === 'command' ? block.machine : [])),
    ...(htmlOf(loaded).match(/(?<= data-machine=")[^"]+/g) ?? []),
  ];
  for (const machine of new Set(named)) {
    if (machine !== LOCAL && machine !== ANY_NODE && !NODE_NAME.test(machine)) yield `there is no machine ${machine}`;
  }
}

function* linkedChaptersExist(loaded: LoadedChapter, { chapters }: Surroundings): Iterable<string> {
  const reread = loaded.chapter.drills.flatMap(({ pool }) => pool.map((incident) => inlineHtml(incident.reread ?? '')));
  for (const [, id] of [htmlOf(loaded), ...reread].join().matchAll(/href="reference:chapter\/([\w-]+)/g))
    if (!chapters.some(({ chapter }) => chapter.id === id)) yield `there is no chapter ${id} to link to`;
}

function* stepsHaveSubjects({ chapter }: LoadedChapter): Iterable<string> {
  for (const { id, subject = [] } of chapter.steps) if (subject.length === 0) yield `step ${id} needs a subject`;
}

/** `otherwise` covers every answer that `wrong` does not. Only a choice has a known set of them. */
export function* wrongAnswersGetReasons(loaded: LoadedChapter): Iterable<string> {
  const questions = gradedOf(loaded).flatMap(({ id, checks }) => checks.map(({ answer }) => ({ id, spec: answer })));
  for (const { id, spec } of questions) {
    if (!spec || spec.otherwise) continue;
    const { kind, point, options = [], correct = [], wrong = {} } = spec;
    if (kind !== 'choice' || point) yield `the question of step ${id} needs otherwise`;
    for (const option of options) {
      if (!correct.includes(option) && !wrong[option]) yield `step ${id} gives no reason for the answer ${option}`;
    }
  }
}

/** It holds for every state, and so also at a step's start and after each wrong solution. */
export function* failedChecksSpeak({ chapter }: LoadedChapter): Iterable<string> {
  const incidents = chapter.drills
    .flatMap(({ pool }) => pool)
    .map((incident) => ({ ...incident, faults: [incident.id] }));
  for (const step of [...chapter.steps, ...incidents]) {
    for (const check of step.checks) {
      if (!check.seen && !check.failure_message && needsWords(check, hidesDetails(step)))
        yield `check ${step.id}/${check.id} can fail with nothing to say: give it seen or failure_message`;
    }
  }
}

/** @param isInCourse other authors' chapters keep passing without what only the course promises */
export function textProofs(loaded: LoadedChapter, isInCourse = false): Readonly<Record<string, TextProof>> {
  return {
    'names exist': namesExist,
    'kept checks exist': keptChecksExist,
    'hints do not tell': hintsDoNotTell,
    'the text suffices': textSuffices,
    'machines exist': machinesExist,
    'figures are right': figuresAreRight,
    'linked chapters exist': linkedChaptersExist,
    ...(isInCourse ? { 'commands name their machine': () => warningsOf(loaded).map(formatProblem) } : {}),
    ...(isInCourse ? { 'logins come first': loginsComeFirst, 'incidents have hints': incidentsHaveHints } : {}),
    ...(isInCourse ? { 'failed checks say what they saw': failedChecksSpeak } : {}),
    ...(isInCourse ? { 'conditions can hold': conditionsCanHold, 'no tip promises time': nothingPromisesTime } : {}),
    ...(isInCourse && followsStandard(loaded)
      ? { 'every step has a subject': stepsHaveSubjects, 'wrong answers get a reason': wrongAnswersGetReasons }
      : {}),
    ...(followsStandard(loaded)
      ? { 'terms are defined before use': termsAreDefined, 'meets the course standard': meetsStandard }
      : {}),
  };
}

/** What must be true of all chapters together. */
export function* courseProblems({ chapters, glossary }: Surroundings): Iterable<string> {
  const repeated = <T>(values: readonly T[]): T[] => values.filter((value, index) => values.indexOf(value) !== index);
  const ids = chapters.map(({ chapter }) => chapter.id);
  for (const id of repeated(ids)) yield `two chapters are named ${id}`;
  const places = chapters
    .filter(({ number }) => number > 0)
    .map(({ number, folder }) => `${number} in ${path.dirname(folder)}`);
  for (const place of repeated(places)) yield `two chapters have number ${place}`;
  for (const term of repeated(glossary.map((entry) => entry.term))) yield `the glossary defines ${term} twice`;
  for (const { chapter } of chapters) {
    for (const needed of chapter.needs)
      if (!ids.includes(needed)) yield `${chapter.id} needs ${needed}, which does not exist`;
  }
}
