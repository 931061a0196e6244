// Turns a figure and its recording into everything that the window can show. Nothing is run here.
import type { ZodType } from 'zod';
import { drawingSchemas, type DrawingName, type DrawingSpecs } from '../../contracts/lab/drawing.ts';
import {
  recordedCommand,
  recordedTimeline,
  type Drawing,
  type FigureView,
  type Observations,
  type RecordedNode,
  type Recording,
} from '../../contracts/lab/figure.ts';
import { figureScene } from '../../shared/inside-node/figure-scene.ts';
import type { Issue } from '../loader/front-matter.ts';
import { excerptOf, linkedLine } from './excerpt.ts';
import type { Combination, FigureFile } from './figure-file.ts';
import { drawnSizeIssues } from './limits.ts';
import { Observed } from './observed.ts';
import { needsRecording } from './recording.ts';
import { toneIssues } from './tone-issues.ts';

/** One combination, while it is drawn. */
class State {
  /** What the author marked or kept, by its place in the file, and whether this combination has it. */
  readonly marks: (Issue & { readonly isFound: boolean })[] = [];
  readonly drawings: Drawing[] = [];
  /** Its index among the outcomes, or -1. */
  readonly outcome: number;
  readonly sentence: string;
  readonly #figure: FigureFile;
  readonly #combination: Combination;
  readonly #observations: Observations;
  readonly #observed: Observed;
  readonly #found = new Set<string>();

  constructor(figure: FigureFile, combination: Combination, observations: Observations) {
    this.#figure = figure;
    this.#combination = combination;
    this.#observations = observations;
    this.#observed = new Observed(observations);
    const { draw, links, outcomes } = combination.spec;
    for (const [index, written] of draw.entries()) this.drawings.push(this.#draw(written, index));
    figure.refuse(this.drawings.flatMap(drawnSizeIssues));
    for (const [link, group] of links.entries())
      for (const [index, mark] of group.entries()) this.#expect(mark, ['links', link, index]);
    this.outcome = this.#findOutcome();
    const say = outcomes[this.outcome]?.say ?? '';
    this.sentence = String(this.#at(['outcomes', this.outcome, 'say'], () => this.#observed.fill(say)));
  }

  #refuse(path: Issue['path'], problem: string): never {
    const { name } = this.#combination;
    this.#figure.refuse([{ path, message: name ? `with ${name}, ${problem}` : problem }]);
    throw new Error(problem);
  }

  #at<T>(path: Issue['path'], work: () => T): T {
    try {
      return work();
    } catch (error) {
      return this.#refuse(path, (error as Error).message);
    }
  }

  #expect(mark: string, path: Issue['path']): void {
    const message = `"${mark}" is in no text that is shown; copy it from the recording or the file`;
    this.marks.push({ path, message, isFound: this.#found.has(mark) });
  }

  #findOutcome(): number {
    const { labels, spec } = this.#combination;
    const found = spec.outcomes.findIndex(({ for: about, claim = 'true' }, index) => {
      if (about && !Object.entries(about).every(([choice, some]) => some.includes(labels[choice]!))) return false;
      const at = ['outcomes', index, 'claim'];
      const isTrue = this.#at(at, () => this.#observed.evaluate(claim)) === true;
      if (!isTrue && (about || spec.outcomes.length === 1))
        this.#refuse(at, 'this claim is false; correct it and its sentence, or the set-up');
      return isTrue;
    });
    if (found < 0 && spec.outcomes.length > 0)
      this.#refuse(['outcomes'], 'no claim is true; correct one, or add a sentence for this outcome');
    return found;
  }

  #draw(written: Record<string, unknown>, index: number): Drawing {
    const type = Object.keys(written)[0] as DrawingName;
    const at = ['draw', index, type];
    // Marks quote text, in which braces may be a template's own.
    const filled = type === 'text' ? written[type] : this.#at(at, () => this.#observed.fill(written[type]));
    const spec = this.#figure.parse(drawingSchemas[type] as ZodType<object>, filled, at);
    if (type === 'text') return this.#drawText(spec as DrawingSpecs['text'], at);
    if (type === 'node') return this.#drawNode(spec as DrawingSpecs['node'], at);
    if (type !== 'timeline') return { type, ...spec } as Drawing;
    const { of, tones } = spec as DrawingSpecs['timeline'];
    const { data } = recordedTimeline.safeParse(this.#observations[of]);
    return data ? { type, ...data, tones } : this.#refuse([...at, 'of'], `no timeline is observed as ${of}`);
  }

  #drawNode({ of, details }: DrawingSpecs['node'], at: Issue['path']): Drawing {
    const drawing = { type: 'node', recorded: this.#observations[of] as RecordedNode, details } as const;
    try {
      // A recording that cannot be drawn must fail here, and not in the window.
      figureScene(drawing);
      return drawing;
    } catch {
      return this.#refuse([...at, 'of'], `no part of a node is observed as ${of}`);
    }
  }

  #drawText(spec: DrawingSpecs['text'], at: Issue['path']): Drawing {
    const { files, links } = this.#combination.spec;
    const { data: ran } = recordedCommand.safeParse(this.#observations[spec.of]);
    const whole = Object.hasOwn(files, spec.of) ? files[spec.of] : ran?.lines.join('\n');
    if (whole === undefined) this.#refuse([...at, 'of'], `${spec.of} is neither a file nor an observed command`);
    const earlierNotes = this.drawings.flatMap((drawing) => (drawing.type === 'text' ? drawing.notes : []));
    const onFound = (mark: string): void => void this.#found.add(mark);
    const excerpt = excerptOf(whole, spec, { links, firstNote: earlierNotes.length + 1, onFound });
    for (const [index, { mark }] of spec.notes.entries()) this.#expect(mark, [...at, 'notes', index]);
    for (const [index, rule] of (spec.keep ?? []).entries()) this.#expect(rule, [...at, 'keep', index]);
    if (spec.columns) this.#expect(spec.columns.join(', '), [...at, 'columns']);
    const command = ran && `${ran.node ? `root@${ran.node}:~#` : '$'} ${ran.command}`;
    const lines = [...(command ? [linkedLine(command, { links, onFound })] : []), ...excerpt.lines];
    return { type: 'text', label: spec.label ?? (ran ? undefined : spec.of), command, whole, ...excerpt, lines };
  }
}

/** What only all combinations together can show. */
function* wholeIssues({ spec }: FigureFile, states: readonly State[]): Generator<Issue> {
  const marks = states.flatMap((state) => state.marks);
  const isFound = ({ path }: Issue): boolean => marks.some((mark) => mark.isFound && mark.path.join() === path.join());
  yield* states[0]!.marks.filter((mark) => !isFound(mark));
  for (const index of spec.outcomes.keys()) {
    if (!states.some(({ outcome }) => outcome === index))
      yield { path: ['outcomes', index], message: 'no run has this outcome; correct its claim, or remove it' };
  }
  const isAlike = (read: (state: State) => unknown): boolean =>
    new Set(states.map((state) => JSON.stringify(read(state)))).size === 1;
  if (states.length > 1 && (isAlike(({ outcome }) => outcome) || isAlike(({ drawings }) => drawings)))
    yield { path: ['choices'], message: 'all choices give the same outcome; vary something that matters' };
}

/** The different values, and where each of the given ones stands among them. */
function distinct<T>(values: readonly T[]): { values: T[]; indexes: number[] } {
  const keys = values.map((value) => JSON.stringify(value));
  const unique = [...new Set(keys)];
  return { values: unique.map((key) => values[keys.indexOf(key)]!), indexes: keys.map((key) => unique.indexOf(key)) };
}

/** @throws ChapterError for a false claim, a missing mark, a tone for nothing, or choices that change nothing */
export function figureView(figure: FigureFile, { observed }: Recording): FigureView {
  const { spec, combinations } = figure;
  const states = combinations.map((one) => new State(figure, one, observed[one.name] ?? {}));
  figure.refuse([...wholeIssues(figure, states)]);
  const results = combinations.map(({ name }) => JSON.stringify(observed[name]));
  if (results.length > 1 && new Set(results).size === 1)
    figure.refuse([{ path: ['choices'], message: 'all choices give the same outcome; observe what they change' }]);
  const slots = spec.draw.map((_, slot) => distinct(states.map(({ drawings }) => drawings[slot]!)));
  figure.refuse(slots.flatMap(({ values }, slot) => toneIssues(values, slot)));
  const sentences = distinct(states.map(({ sentence }) => sentence));
  return {
    title: spec.title,
    try: spec.try,
    limit: spec.limit,
    isRecorded: needsRecording(figure) && spec.run.some((line) => line.as),
    choices: Object.values(spec.choices).map(({ label, options }) => ({
      label,
      options: options.map((option) => option.label),
    })),
    slots: slots.map(({ values }) => values),
    sentences: sentences.values,
    states: Object.fromEntries(
      combinations.map(({ indexes }, state) => [
        indexes.join(),
        { drawings: slots.map((slot) => slot.indexes[state]!), sentence: sentences.indexes[state]! },
      ]),
    ),
  };
}
