// Words a chapter, rep, situation or practice task for the ear.
import type { Block, ChapterView, CheckView, StepView } from '../../../app/contracts/lab/index.ts';
import { trusted } from '../../features/lab/trusted.ts';
import type { Lesson, SpokenCheck } from './next-speech.ts';

const TO_THE_SWITCH = 'From the terminal, Shift+F6 and Tab lead to the switch.';

/** Plain text in which each paragraph ends as a sentence, so that the voice pauses there. */
function sentences(html: string | undefined): string {
  const template = document.createElement('template');
  template.innerHTML = trusted((html ?? '').replaceAll(/<\/(p|li|pre|tr)>/g, '¶$&'));
  return template.content.textContent
    .split('¶')
    .map((part) => part.replaceAll(/\s+/g, ' ').trim())
    .filter(Boolean)
    .map((part) => (/[.:?!]$/.test(part) ? part : `${part}.`))
    .join(' ');
}

export function lessonOfTask(id: string, title: string, statement: string, question?: string): Lesson {
  const task = `${sentences(statement)} ${sentences(question)}`.trim();
  return { id, title: `${title}.`, steps: [{ id, state: 'open', work: { task, checks: [] } }] };
}

export function lessonOfChapter(chapter: ChapterView): Lesson {
  const current = chapter.steps.find(({ isActive }) => isActive);
  const steps = chapter.steps.map((step) => ({
    id: step.id,
    state: step.state,
    work: step === current ? { task: taskOf(step, chapter), checks: step.checks.flatMap(spokenCheck) } : undefined,
  }));
  return { id: chapter.id, title: `${chapter.title}.`, steps };
}

function taskOf(step: StepView, { steps, blocks, drills, predictions, switches }: ChapterView): string {
  const place = blocks.findIndex((block) => block.type === 'task' && block.step === step.id);
  const card = blocks[place];
  const incident = drills.flatMap(({ calls }) => calls).find((call) => call.step === step.id);
  const before = blocks.slice(0, Math.max(0, place));
  const since = before.slice(before.findLastIndex(({ type }) => type === 'task') + 1);
  const isOpenPrediction = (block: Block): boolean => block.type === 'predict' && !(block.id in predictions);
  return [
    `Step ${steps.indexOf(step) + 1} of ${steps.length}${step.title ? `: ${step.title}` : ''}.`,
    since.some(({ type }) => type === 'html') && 'There is text to read above it.',
    ...since.map((block) => isOpenPrediction(block) && 'html' in block && `First predict: ${sentences(block.html)}`),
    sentences(card?.type === 'task' ? card.html : incident?.report),
    sentences(step.question?.prompt),
    switches && card?.type === 'task' && card.html.includes('data-part') && TO_THE_SWITCH,
    step.waitsForReader && 'It begins with the button “Start this step”.',
  ]
    .filter(Boolean)
    .join(' ');
}

/** A question gives its own verdict. */
function spokenCheck(check: CheckView): SpokenCheck[] {
  if (check.role === 'answer') return [];
  const name = sentences(check.name);
  const isRule = check.role === 'constraint' || check.needsReset === true;
  if (check.state !== 'failing') return [{ name, isPassed: check.state === 'passing' && !isRule && !check.isGiven }];
  const reason = sentences(check.hint ?? check.message ?? 'This is not true at the moment.');
  const remark = isRule ? `Broken rule: ${name}` : check.isHintNew && check.hint ? reason : undefined;
  return [{ name, isPassed: false, reason, remark }];
}
