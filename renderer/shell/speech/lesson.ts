// Words a chapter for the ear.
import type { ChapterView, CheckView, StepView } from '../../../app/contracts/lab/index.ts';
import { feedbackHtml } from '../../../app/shared/feedback.ts';
import { shownChecks } from '../../../app/shared/map/held-back/open-questions.ts';
import { verdictOn } from '../../../app/shared/prediction-verdict.ts';
import { titleOf } from '../../features/lab/pointing.ts';
import { WORK_SHORTCUT } from '../../ui/focus.ts';
import { spokenKeys } from '../../ui/shortcuts.ts';
import type { Lesson, SpokenCheck } from './next-speech.ts';
import { resultsOfQuiz } from './quiz.ts';
import { joined, sentenceOf, sentences } from './sentences.ts';

const fromTerminalTo = (place: string): string => `${spokenKeys(WORK_SHORTCUT)} leads from the terminal to ${place}.`;
const TO_THE_SWITCH = 'From the terminal, Shift+F6 and Tab lead to the switch.';

export function lessonOfChapter(chapter: ChapterView): Lesson {
  const current = chapter.steps.find(({ isActive }) => isActive);
  const steps = chapter.steps.map((step) => ({
    id: step.id,
    state: step.state,
    work:
      step === current ? { task: taskOf(step, chapter), checks: shownChecks(step).flatMap(spokenCheck) } : undefined,
  }));
  const isQuizOpen = chapter.quiz.some(({ given }) => given === undefined);
  const wayOn = `There is text to read after the last step. ${fromTerminalTo(isQuizOpen ? 'the quiz' : 'what comes next')}`;
  const results = [...resultsOf(chapter), ...resultsOfQuiz(chapter.quiz)];
  return { id: chapter.id, title: `${chapter.title}.`, steps, results, wayOn };
}

function resultsOf({ blocks, steps, predictions }: ChapterView): string[] {
  return blocks.flatMap((block) => {
    if (block.type !== 'predict') return [];
    const guess = predictions[block.id];
    if (guess === undefined || !steps.some(({ id, state }) => id === block.step && state === 'done')) return [];
    return joined([
      `You predicted: ${sentenceOf(block.point ? titleOf(guess) : guess)}`,
      verdictOn(block, predictions)?.text,
      sentenceOf(block.answer),
    ]);
  });
}

function taskOf(step: StepView, { steps, blocks, drills, predictions, switches }: ChapterView): string {
  const place = blocks.findIndex((block) => block.type === 'task' && block.step === step.id);
  const card = blocks[place];
  const incident = drills.flatMap(({ calls }) => calls).find((call) => call.step === step.id);
  const before = blocks.slice(0, Math.max(0, place));
  const since = before.slice(before.findLastIndex(({ type }) => type === 'task') + 1);
  const asked = since.filter((block) => block.type === 'predict');
  const open = asked.find(({ id }) => !(id in predictions));
  const heading = `Step ${steps.indexOf(step) + 1} of ${steps.length}${step.title ? `: ${step.title}` : ''}.`;
  const toRead = since.some(({ type }) => type === 'html') && 'There is text to read above it.';
  if (open) return joined([heading, toRead, `First predict: ${sentences(open.html)}`, fromTerminalTo('your answer')]);
  return joined([
    heading,
    asked.length === 0 && toRead,
    sentences(card?.type === 'task' ? card.html : incident?.report),
    sentences(step.question?.prompt),
    switches && card?.type === 'task' && card.html.includes('data-part') && TO_THE_SWITCH,
    step.waitsForReader && 'It begins with the button “Start this step”.',
  ]);
}

/** A question gives its own verdict. */
function spokenCheck(check: CheckView): SpokenCheck[] {
  if (check.role === 'answer') return [];
  const name = sentences(check.name);
  const isRule = check.role === 'constraint' || check.needsReset === true;
  if (check.state !== 'failing') return [{ name, isPassed: check.state === 'passing' && !isRule && !check.isGiven }];
  const reason = sentences(feedbackHtml(check));
  const remark = isRule ? `Broken rule: ${name}` : check.isFindingNew ? sentences(check.finding) : undefined;
  return [{ name, isPassed: false, reason, remark }];
}
