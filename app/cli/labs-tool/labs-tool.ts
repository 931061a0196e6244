// `npm run labs`: the author's tools.
import { availableParallelism } from 'node:os';
import path from 'node:path';
import { parseArgs } from 'node:util';
import { EXAM_IDS } from '../../contracts/practice/index.ts';
import type { LoadedChapter } from '../../course/index.ts';
import { continuedChapters } from '../../course/gains.ts';
import { formatProblem } from '../../course/loader/front-matter.ts';
import { loadGlossary } from '../../course/loader/glossary.ts';
import { warningsOf } from '../../course/loader/loader.ts';
import { RepLibrary, TaskLibrary } from '../../practice/index.ts';
import { whySimulatorOnly } from '../../practice/real-cluster/simulator-needs.ts';
import { coverageProblems, inCourseOrder } from '../../practice/reps/skills.ts';
import { sectionProblems } from '../../practice/tasks/sections.ts';
import { CHALLENGE_IDS, workspaceIdOf } from '../../challenges/challenge.ts';
import { challengeJobs } from './challenge-jobs.ts';
import { Bench } from './bench.ts';
import { scanChapters } from './built-chapters.ts';
import { chapterMutationJobs, mutationSummary } from './chapter-mutation.ts';
import { chapterFeedbackJob, feedbackSummary, practiceFeedbackJob } from './feedback-jobs.ts';
import { recordingJobs, recordingProofs } from './figures/figure-jobs.ts';
import { gradeCase, gradeTaskCase, readCases } from './grade.ts';
import { foreign, inRealTime, kindCluster, simulated } from './ground.ts';
import { isLane, runJobs, type ClusterJob, type Job, type Outcome } from './jobs.ts';
import { kindTaskJobs } from './kind-task-jobs.ts';
import { changeSince, fixedSample, hasGraderChanged, landingJobs } from './landing.ts';
import { misnamedChapters } from './misnamed-chapters.ts';
import { changedTasks, mutationJobs } from './mutation-proof.ts';
import { newChapter } from './new.ts';
import { ProofCache } from './proof-cache.ts';
import { chapterInputs, provedChapter } from './proof-inputs.ts';
import { proofsOf, routesAndSolutionPass, solutionPasses } from './proofs.ts';
import { repJobs } from './rep-jobs.ts';
import { parseShard, shareOf } from './shard.ts';
import { taskJobs, variantJobs } from './task-jobs.ts';
import { GOALS } from '../../shared/goals/goals.ts';
import { planOf } from '../../shared/goals/plan.ts';
import { blankRecords } from './blank-records.ts';
import { quizProblems } from './quiz-proofs.ts';
import { foldingProblems } from './folding-proof.ts';
import { goalProblems } from './goal-proofs.ts';
import { courseProblems, textProofs } from './text-proofs.ts';
import { untaughtProblems } from './taught-proof.ts';
import { tryChapter, tryTask } from './try.ts';
import { whyIsRight } from './why-proof.ts';
import { SituationLibrary } from '../../practice/what-if/situation-library.ts';
import { situationJobs } from './what-if/situation-jobs.ts';
import { situationTextJobs } from './what-if/situation-proofs.ts';
import { faultJobs } from './sweep/alone.ts';
import { FIXED_SEED, sweepJobs } from './sweep/sweep-jobs.ts';
import { hostJobs } from './host-proof.ts';

const USAGE = `npm run labs -- check [CHAPTER|TASK|REP...] prove every chapter, task and rep, or the named ones
                  --chapters                only the chapters
                  --tasks [cka|ckad|cks]    only the practice tasks
                  --reps [CHAPTER...]       only the reps, or those of these chapters
                  --challenges              only the challenges; build-scheduler names one, and --step a stage
                  --what-if                 only the situations of What if, which can also be named
                  --variant ID              only one variant of a task or rep
                  --exam-conditions         only that the tasks' solutions pass when typed on their host
                  --text                    only the proofs that need no cluster
                  --why                     only that Why finds each fault and raises no false alarm
                  --feedback                only the wrong solutions, and print what the learner is told after each
                  --sweep N                 only the sweep: each fault alone, and N combinations of faults, which --seed draws
                  --sample N                with --sweep: only N of its plays, always the same ones
                  --step ID                 only the faults, alternative and wrong solutions of one step, drill or incident
                  --changed COMMIT          every solution, all routes of what differs from that commit, and a tenth of the quick ones
                  --match PATTERN           only the proofs whose title matches this regular expression
                  --cache                   leave out the proofs whose inputs have passed before
                  --shard I/N               only the I-th of N parts of the proofs
                  --kind NAME               on a kind cluster, which is created if needed; tasks only if asked for
                  --course                  with --kind: the solutions in course order, with no cleaning but Orrery's own
                  --routes                  with --course: also the faults, alternative and wrong solutions of each step
npm run labs -- record [CHAPTER|FIGURE...]  record all figures, or the named ones
                  --what-if, SITUATION...   record situations instead, with --kind NAME those that kind can play
                  --faults [FAULT...]       record Why's words about the sweep's faults instead
npm run labs -- grade FILE [CHAPTER|ID...]  play the grading cases in a JSON file
                  --feedback                print what the learner is told after each
npm run labs -- mutate [TASK|CHAPTER...]    list the mutants of the solutions that still pass; without names, of all tasks
                  --chapters                of all chapters, with policies and permissions first
                  --minutes N               start no mutant of a chapter after so many minutes
                  --changed COMMIT          of the tasks that differ from that commit
npm run labs -- list [--json]               list the chapters, tasks, skills, reps and situations; the JSON also has the goals
npm run labs -- new NAME                    create a small, passing chapter
npm run labs -- try CHAPTER|TASK|REP        open its cluster and a shell in this terminal

  --folder DIR   use the chapters in DIR instead of the course (check runs their solutions in your shell)
  --seed N       the seed that draws a task's variant and values (default 0; for challenges 1)
  --jobs N       processes to run side by side`;

const OPTIONS = {
  kind: { type: 'string' },
  sweep: { type: 'string' },
  sample: { type: 'string' },
  faults: { type: 'boolean' },
  step: { type: 'string' },
  folder: { type: 'string' },
  jobs: { type: 'string' },
  seed: { type: 'string' },
  minutes: { type: 'string' },
  match: { type: 'string' },
  shard: { type: 'string' },
  variant: { type: 'string' },
  changed: { type: 'string' },
  tasks: { type: 'boolean' },
  reps: { type: 'boolean' },
  chapters: { type: 'boolean' },
  challenges: { type: 'boolean' },
  'exam-conditions': { type: 'boolean' },
  'what-if': { type: 'boolean' },
  text: { type: 'boolean' },
  why: { type: 'boolean' },
  feedback: { type: 'boolean' },
  course: { type: 'boolean' },
  routes: { type: 'boolean' },
  cache: { type: 'boolean' },
  json: { type: 'boolean' },
  help: { type: 'boolean', short: 'h' },
} as const;
type Flags = ReturnType<typeof parseArgs<{ options: typeof OPTIONS }>>['values'];

/** The flags that do not choose what to prove. */
const GENERAL_FLAGS = ['jobs', 'seed', 'shard', 'cache', 'text', 'changed', 'match'];
const MAX_LANES = 6;
const root = process.env['ORRERY_ROOT'] ?? process.cwd();
const labs = path.join(root, 'labs');
const tools = {
  tools: path.join(root, '.cache/tools'),
  labCommand: path.join(import.meta.dirname, 'lab.mjs'),
  runtime: process.execPath,
};
const total = { passed: 0, failed: 0, cached: 0 };

/** npm runs scripts from the project's root, wherever it was called. */
const fromCaller = (file: string): string => path.resolve(process.env['INIT_CWD'] ?? '', file);
const folderOf = ({ folder }: Flags): string => (folder === undefined ? labs : fromCaller(folder));

function report({ title, problems, ms }: Outcome): void {
  total[problems.length === 0 ? 'passed' : 'failed']++;
  const took = ms === undefined ? '' : ` (${(ms / 1_000).toFixed(1)} s)`;
  console.log(`${problems.length === 0 ? 'ok    ' : 'FAILED'} ${title}${took}`);
  for (const line of problems.flatMap((problem) => problem.split('\n'))) console.log(`       ${line}`);
}

function reportWithNotes(outcome: Outcome): void {
  report(outcome);
  for (const line of outcome.notes?.flatMap((note) => note.split('\n')) ?? []) console.log(`       ${line}`);
}

function lanesFor({ jobs, kind }: Flags, names: readonly string[]): number {
  if (jobs !== undefined && !/^[1-9]\d*$/.test(jobs)) throw new Error('--jobs takes a positive whole number');
  // Proofs on kind share one cluster.
  if (kind !== undefined) return 1;
  return Number(jobs ?? (names.length > 0 ? 1 : Math.min(MAX_LANES, availableParallelism() + 1)));
}

function seedOf({ seed = '0' }: Flags): number {
  if (!/^\d{1,9}$/.test(seed)) throw new Error('--seed takes a whole number');
  return Number(seed);
}

function find({ chapters, broken }: ReturnType<typeof scanChapters>, id: string): LoadedChapter {
  const found = chapters.find(({ chapter }) => chapter.id === id);
  if (found) return found;
  throw new Error(
    [
      `there is no readable chapter or task ${id}`,
      ...broken.flatMap(({ problems }) => problems.map(formatProblem)),
    ].join('\n'),
  );
}

function checkText(scanned: ReturnType<typeof scanChapters>, chosen: readonly LoadedChapter[], flags: Flags): void {
  const { entries: glossary, problems } = loadGlossary(labs);
  // A teacher's chapters may build on the whole course.
  const earlier = flags.folder === undefined ? [] : scanChapters(labs).chapters;
  const course = { chapters: [...earlier, ...scanned.chapters], glossary };
  const unreadable = [...problems, ...scanned.broken.flatMap((one) => one.problems)].map(formatProblem);
  const misnamed = misnamedChapters(folderOf(flags));
  report({
    title: 'the course: files, ids and numbers',
    problems: [...unreadable, ...misnamed, ...courseProblems(course)],
  });
  if (flags.folder === undefined) {
    const chapters = course.chapters.map(({ chapter }) => chapter);
    const records = blankRecords(labs, course.chapters, new TaskLibrary(labs).summaries);
    const surroundings = { ...course, records, skills: new RepLibrary(labs).skills };
    for (const goal of Object.values(GOALS))
      report({ title: `the goal ${goal.id}: its plan has no gaps`, problems: [...goalProblems(goal, surroundings)] });
    const untaught = [...untaughtProblems(Object.values(GOALS), course.chapters)];
    report({ title: 'the course: nothing is needed that was not taught', problems: untaught });
    report({ title: 'the course: quizzes cannot be guessed', problems: [...quizProblems(chapters)] });
    report({ title: 'the course: the map stays in view', problems: [...foldingProblems(course.chapters)] });
  }
  for (const loaded of chosen) {
    for (const [title, proof] of Object.entries(textProofs(loaded, flags.folder === undefined)))
      report({ title: `${loaded.chapter.id}: ${title}`, problems: [...proof(loaded, course)] });
    if (flags.folder === undefined) continue;
    for (const warning of warningsOf(loaded)) console.log(`warn   ${formatProblem(warning)}`);
  }
}

function chapterJobs(names: readonly string[], flags: Flags): Job[] {
  const { kind, step: only } = flags;
  const scanned = scanChapters(folderOf(flags));
  const chosen = names.length === 0 ? scanned.chapters : names.map((id) => find(scanned, id));
  const steps = chosen.flatMap(({ chapter }) => [
    ...chapter.steps,
    ...chapter.drills.flatMap((drill) => [drill, ...drill.pool]),
  ]);
  if (only !== undefined && !steps.some(({ id }) => id === only)) throw new Error(`there is no step ${only}`);
  const isFirstShard = parseShard(flags.shard).index === 1;
  if (!isLane && isFirstShard && !flags.why && !flags.course) checkText(scanned, chosen, flags);
  const ground: ClusterJob['ground'] =
    kind === undefined ? simulated : (options) => kindCluster(kind, options, { cleansBetweenProofs: !flags.course });
  const jobs: Job[] = [];
  // Later chapters take longer; starting with them keeps all lanes busy to the end.
  const ordered = flags.course ? scanned.chapters.filter((one) => chosen.includes(one)) : [...chosen].reverse();
  for (const loaded of flags.text ? [] : ordered.map((one) => provedChapter(one, scanned.chapters))) {
    const { id, backends } = loaded.chapter;
    // A real cluster is an input that no hash covers.
    const inputs = kind === undefined && only === undefined ? chapterInputs(loaded) : {};
    if (kind !== undefined && !backends.includes('kind')) {
      if (names.length > 0) throw new Error(`${id} does not list kind under backends, so it cannot be checked there`);
      console.log(`skip   ${id}: kind is not among its backends`);
      continue;
    }
    if (flags.course) {
      const proof = flags.routes ? routesAndSolutionPass : solutionPasses;
      jobs.push({
        title: `${id}: ${flags.routes ? 'every route is graded right' : 'the solution passes'} in course order`,
        ground,
        run: (bench) => proof(loaded, bench),
      });
      continue;
    }
    if (flags.why) {
      jobs.push({
        title: `${id}: Why is right`,
        ground,
        ...inputs,
        run: (bench) => whyIsRight(loaded, bench, flags.folder === undefined),
      });
      continue;
    }
    if (kind === undefined && only === undefined) jobs.push(...recordingProofs(loaded, tools));
    const proofs = proofsOf(loaded, { isVirtual: kind === undefined, only, isInCourse: flags.folder === undefined });
    for (const [position, proof] of proofs.entries()) {
      const routesOf = position === 0 ? undefined : [loaded.folder];
      jobs.push({ ...proof, ground, routesOf, isSlow: true, ...inputs });
    }
    if (kind === undefined && only === undefined && backends.includes('context')) {
      jobs.push({
        title: `${id}: the solution passes on another cluster`,
        ground: foreign,
        routesOf: [loaded.folder],
        isSlow: true,
        ...inputs,
        run: (bench) => solutionPasses(loaded, bench),
      });
    }
  }
  return jobs;
}

/** @param names of tasks and exams; none means all */
function practiceJobs(library: TaskLibrary, names: readonly string[], flags: Flags): Job[] {
  const idsOf = (name: string): string[] =>
    EXAM_IDS.some((exam) => exam === name)
      ? library.summaries.filter(({ exam }) => exam === name).map(({ id }) => id)
      : [name];
  const ids = (names.length > 0 ? names : EXAM_IDS).flatMap(idsOf);
  if (flags['exam-conditions']) return hostJobs(library, ids, seedOf(flags));
  const chapters = [...new Set([labs, folderOf(flags)])].flatMap((folder) => scanChapters(folder).chapters);
  const chapterIds = chapters.map(({ chapter }) => chapter.id);
  const options = { library, chapterIds, isTextOnly: flags.text ?? false, variant: flags.variant, seed: seedOf(flags) };
  const files: Job = { title: 'the tasks: files and ids', read: () => library.problems.map(formatProblem) };
  const { kind } = flags;
  if (kind !== undefined && !flags.text)
    return kindTaskJobs(
      ids.map((id) => library.find(id)),
      options.seed,
      (where) => kindCluster(kind, where),
    );
  const sections: Job = {
    title: 'the tasks: the passages that teach them',
    read() {
      const tasks = library.summaries.filter(({ id }) => ids.includes(id));
      return [...sectionProblems(tasks, { labs, chapters, isRequired: flags.folder === undefined })];
    },
  };
  return [files, sections, ...ids.flatMap((id) => taskJobs(id, options))];
}

/** @param names of reps and of chapters; none means all */
function repsJobs(library: RepLibrary, names: readonly string[], flags: Flags): Job[] {
  const chapters = [...new Set([labs, folderOf(flags)])].flatMap((folder) => scanChapters(folder).chapters);
  const idsOf = (name: string): string[] =>
    chapters.some(({ chapter }) => chapter.id === name)
      ? library.summaries.filter(({ chapter }) => chapter === name).map(({ id }) => id)
      : [name];
  const ids = names.length > 0 ? names.flatMap(idsOf) : library.summaries.map(({ id }) => id);
  const options = { library, chapters, isTextOnly: flags.text ?? false, variant: flags.variant, seed: seedOf(flags) };
  const files: Job = { title: 'the reps: files and ids', read: () => library.problems.map(formatProblem) };
  const coverage: Job = {
    title: 'the skills: every chapter and task has some',
    read: () => [...coverageProblems(library.skills, chapters, new TaskLibrary(labs).summaries)],
  };
  const isWholeCourse = names.length === 0 && flags.folder === undefined;
  return [files, ...(isWholeCourse ? [coverage] : []), ...ids.flatMap((id) => repJobs(id, options))];
}

/** Finds the library that has a task or a rep. */
function librariesOf(flags: Flags): (id: string) => TaskLibrary | RepLibrary {
  const tasks = new TaskLibrary(folderOf(flags));
  const reps = new RepLibrary(folderOf(flags));
  return (id) => (reps.has(id) ? reps : tasks);
}

async function prove(jobs: readonly Job[], lanes: number, flags: Flags): Promise<void> {
  const cache = isLane ? undefined : ProofCache.from(process.env, seedOf(flags));
  const isDue = (job: Job): boolean => {
    // Asked in any case, because a run without --cache records its results too.
    if (!cache?.hasPassed(job) || !flags.cache) return true;
    total.cached++;
    console.log(`cached ${job.title}`);
    return false;
  };
  const reportAndRecord = (outcome: Outcome): void => {
    report(outcome);
    cache?.record(outcome.title, outcome.problems.length === 0 && !outcome.hasUsedAdvice);
  };
  await runJobs(jobs, lanes, tools, reportAndRecord, isDue);
  if (flags.cache && !isLane) console.log(`${total.cached} cached`);
}

/** @param names of challenges as workspaces; none means all */
function buildJobs(names: readonly string[], flags: Flags): Job[] {
  if (flags.kind !== undefined) throw new Error('--kind does not apply to challenges');
  return CHALLENGE_IDS.filter((id) => names.length === 0 || names.includes(workspaceIdOf(id)))
    .flatMap((id) => challengeJobs(labs, id, flags.seed === undefined ? undefined : seedOf(flags), flags.step))
    .filter((job) => !flags.text || 'read' in job);
}

/** @param names of situations; none means all */
function whatIfJobs(library: SituationLibrary, names: readonly string[], { kind, text }: Flags): Job[] {
  const ids = names.length > 0 ? names : library.ids;
  const played = text ? [] : situationJobs(ids, { library, kind, records: false });
  return [...situationTextJobs(ids, library, scanChapters(labs).chapters), ...played];
}

function sweepPlays(situations: SituationLibrary, flags: Flags): Job[] {
  const { sweep = '', sample, kind } = flags;
  if (kind !== undefined) throw new Error('--kind does not apply to the sweep');
  if (!/^\d{1,5}$/.test(sweep)) throw new Error('--sweep takes a whole number');
  if (sample !== undefined && !/^[1-9]\d*$/.test(sample)) throw new Error('--sample takes a positive whole number');
  const seed = flags.seed === undefined ? FIXED_SEED : seedOf(flags);
  const jobs = [...faultJobs(root), ...sweepJobs(seed, Number(sweep), situations)];
  return sample === undefined ? jobs : fixedSample(jobs, Number(sample));
}

/** Without names, all chapters, or with `--tasks` or `--reps` all of those. */
function feedbackJobs(names: readonly string[], flags: Flags): Job[] {
  const scanned = scanChapters(folderOf(flags));
  const libraryOf = librariesOf(flags);
  const all = flags.tasks ? new TaskLibrary(folderOf(flags)) : flags.reps && new RepLibrary(folderOf(flags));
  const everything = all ? all.summaries.map(({ id }) => id) : scanned.chapters.map(({ chapter }) => chapter.id);
  return (names.length > 0 ? names : everything).flatMap((id) => {
    const library = libraryOf(id);
    if (!library.has(id)) {
      const loaded = find(scanned, id);
      const continued = continuedChapters(loaded.chapter, scanned.chapters).map(({ chapter }) => chapter);
      return chapterFeedbackJob({ ...loaded, continued }, flags.step);
    }
    return variantJobs(
      () => library.find(id),
      { isTextOnly: false, variant: flags.variant, seed: seedOf(flags) },
      (_, name, seed) => practiceFeedbackJob(name, () => library.draw(id, seed), library instanceof RepLibrary),
    );
  });
}

async function tellFeedback(names: readonly string[], flags: Flags): Promise<void> {
  if (flags.kind !== undefined) throw new Error('--kind does not apply to --feedback');
  const notes: string[] = [];
  await runJobs(feedbackJobs(names, flags), lanesFor(flags, names), tools, (outcome) => {
    reportWithNotes(outcome);
    notes.push(...(outcome.notes ?? []));
  });
  if (!isLane) console.log([...feedbackSummary(notes), `${total.passed} passed, ${total.failed} failed`].join('\n'));
}

async function check(allNames: readonly string[], flags: Flags): Promise<void> {
  if (flags.feedback) return tellFeedback(allNames, flags);
  const challengeNames = allNames.filter((name) => CHALLENGE_IDS.some((id) => workspaceIdOf(id) === name));
  const situations = new SituationLibrary(labs);
  const situationNames = allNames.filter((name) => flags.folder === undefined && situations.has(name));
  const names = allNames.filter((name) => !challengeNames.includes(name) && !situationNames.includes(name));
  const hasSweep = flags.sweep !== undefined;
  if (flags.sample !== undefined && !hasSweep) throw new Error('--sample needs --sweep');
  if (flags.faults) throw new Error('--faults applies only to record');
  const leavesCourseOut =
    names.length === 0 && (hasSweep || flags.challenges || flags['what-if'] || allNames.length > 0);
  const isEverything = allNames.length === 0 && Object.keys(flags).every((flag) => GENERAL_FLAGS.includes(flag));
  const hasChallenges = flags.challenges || challengeNames.length > 0 || isEverything;
  const hasSituations = flags['what-if'] || situationNames.length > 0 || isEverything;
  const jobs = [
    ...(leavesCourseOut ? [] : courseJobs(names, flags)),
    ...(hasSituations ? whatIfJobs(situations, situationNames, flags) : []),
    ...(hasChallenges ? buildJobs(challengeNames, flags) : []),
    ...(hasSweep ? sweepPlays(situations, flags) : []),
  ].filter(({ title }) => new RegExp(flags.match ?? '').test(title));
  if (flags.match && jobs.length === 0) throw new Error(`no proof's title matches ${flags.match}`);
  const change = flags.changed === undefined ? undefined : changeSince(folderOf(flags), flags.changed);
  if (flags.changed !== undefined && !change && !isLane)
    console.log(`warn   Git cannot compare with ${flags.changed} here, so every route is played`);
  const playsWrong = change !== undefined && hasGraderChanged(root, flags.changed!);
  if (playsWrong && !isLane) console.log('The grader has changed, so every wrong solution is played.');
  await prove(
    shareOf(change ? landingJobs(jobs, change, playsWrong) : jobs, parseShard(flags.shard)),
    lanesFor(flags, allNames),
    flags,
  );
  if (!isLane) console.log(`${total.passed} passed, ${total.failed} failed`);
}

function courseJobs(names: readonly string[], flags: Flags): Job[] {
  const library = new TaskLibrary(folderOf(flags));
  const reps = new RepLibrary(folderOf(flags));
  const repNames = names.filter((name) => reps.has(name) || (flags.reps && !library.has(name) && !flags.tasks));
  const taskNames = names.filter((name) => !repNames.includes(name) && (flags.tasks || library.has(name)));
  const chapterNames = names.filter((name) => !taskNames.includes(name) && !repNames.includes(name));
  const isAboutChapters = Boolean(flags.chapters || flags.why || flags.course || flags.step);
  if (isAboutChapters && (flags.tasks || taskNames.length > 0))
    throw new Error('--chapters, --why, --course and --step do not apply to tasks');
  const suitsReps = !isAboutChapters && flags.kind === undefined && !flags['exam-conditions'];
  if (!suitsReps && (flags.reps || repNames.length > 0))
    throw new Error('--chapters, --why, --course, --step, --kind and --exam-conditions do not apply to reps');
  if (flags.course && (flags.kind === undefined || flags.why || flags.step || flags.text))
    throw new Error('--course needs --kind NAME, and does not go with --why, --step or --text');
  if (flags.routes && !flags.course) throw new Error('--routes needs --course');
  if (flags.course && flags.shard) throw new Error('--course does not go with --shard');
  const hasChapters =
    names.length === 0 ? !flags.tasks && !flags.reps && !flags['exam-conditions'] : chapterNames.length > 0;
  const hasTasks =
    names.length === 0 ? !isAboutChapters && (flags.tasks || !(flags.kind || flags.reps)) : taskNames.length > 0;
  const hasOwnReps = suitsReps && !flags.tasks && reps.summaries.length + reps.problems.length > 0;
  const hasReps = names.length === 0 ? flags.reps || hasOwnReps : repNames.length > 0;
  const holdsChapters = (): boolean => Object.values(scanChapters(folderOf(flags))).some((list) => list.length > 0);
  const holds = ({ summaries, problems }: TaskLibrary | RepLibrary): boolean => summaries.length + problems.length > 0;
  const isFound =
    names.length > 0 || (hasChapters && holdsChapters()) || (hasTasks && holds(library)) || (hasReps && holds(reps));
  const sought = [hasChapters && 'chapter.md', hasTasks && 'task', hasReps && 'rep'].filter(Boolean).join(' and no ');
  const nothing: Job = {
    title: 'there is something to prove',
    read: () => [`found no ${sought} in ${folderOf(flags)}`],
  };
  return [
    ...(isFound ? [] : [nothing]),
    ...(hasChapters ? chapterJobs(chapterNames, flags) : []),
    ...(hasTasks ? practiceJobs(library, taskNames, flags) : []),
    ...(hasReps ? repsJobs(reps, repNames, flags) : []),
  ];
}

async function grade(file: string, names: readonly string[], flags: Flags): Promise<void> {
  const cases = readCases(fromCaller(file)).filter(
    (one) => names.length === 0 || names.includes(one.id) || names.includes('task' in one ? one.task : one.chapter),
  );
  const scanned = scanChapters(folderOf(flags));
  const libraryOf = librariesOf(flags);
  const jobs = cases.map((attempt): Job => {
    const subject = 'task' in attempt ? attempt.task : `${attempt.chapter}/${attempt.step}`;
    return {
      title: `${attempt.id} ${subject}: ${attempt.what ?? JSON.stringify(attempt.answer ?? '')}`,
      ground: simulated,
      run: (bench) =>
        'task' in attempt
          ? gradeTaskCase(
              attempt,
              libraryOf(attempt.task).draw(attempt.task, attempt.seed),
              bench,
              libraryOf(attempt.task) instanceof RepLibrary,
            )
          : gradeCase(attempt, find(scanned, attempt.chapter), bench),
    };
  });
  await runJobs(jobs, lanesFor(flags, names), tools, flags.feedback ? reportWithNotes : report);
  if (!isLane) console.log(`${total.passed} of ${cases.length} graded right`);
}

function faultRecordings(names: readonly string[]): Job[] {
  const jobs = faultJobs(root, { records: true });
  const jobOf = (name: string): Job => {
    const job = jobs.find(({ title }) => title.endsWith(`: ${name}`));
    if (!job) throw new Error(`the sweep has no fault ${name}`);
    return job;
  };
  return names.length === 0 ? jobs : names.map(jobOf);
}

async function record(names: readonly string[], flags: Flags): Promise<void> {
  const { chapters, broken } = scanChapters(folderOf(flags));
  for (const problem of broken.flatMap((one) => one.problems)) console.error(formatProblem(problem));
  const library = new SituationLibrary(folderOf(flags));
  const isWhatIf = flags['what-if'] || names.some((name) => library.has(name));
  const unknown = isWhatIf && names.find((name) => !library.has(name));
  if (unknown) throw new Error(`there is no situation ${unknown}`);
  const jobs = flags.faults
    ? faultRecordings(names)
    : isWhatIf
      ? situationJobs(names.length > 0 ? names : library.ids, { library, kind: flags.kind, records: true })
      : recordingJobs(chapters, names, tools);
  await runJobs(jobs, lanesFor(flags, names), tools, report);
  if (!isLane) console.log(`${total.passed} passed, ${total.failed} failed`);
}

async function mutate(names: readonly string[], flags: Flags): Promise<void> {
  const library = new TaskLibrary(folderOf(flags));
  const { minutes } = flags;
  if (minutes !== undefined && !/^[1-9]\d*$/.test(minutes)) throw new Error('--minutes takes a positive whole number');
  const chosen = flags.changed === undefined ? names : [...names, ...changedTasks(folderOf(flags), flags.changed)];
  const isAll = chosen.length === 0 && flags.changed === undefined && !flags.chapters;
  const ids = isAll ? library.summaries.map(({ id }) => id) : [...new Set(chosen)];
  const scanned = scanChapters(folderOf(flags));
  const named = ids.filter((id) => !library.has(id)).map((id) => find(scanned, id));
  const chapters = flags.chapters && named.length === 0 ? scanned.chapters : named;
  const deadline = Date.now() + Number(minutes ?? Infinity) * 60_000;
  const jobs = [
    ...ids.filter((id) => library.has(id)).flatMap((id) => mutationJobs(library, id, seedOf(flags))),
    ...chapterMutationJobs(chapters, scanned.chapters, () => Date.now() < deadline),
  ];
  const notes: string[] = [];
  await runJobs(jobs, lanesFor(flags, names), tools, (outcome) => {
    report(outcome);
    notes.push(...(outcome.notes ?? []));
  });
  if (!isLane) console.log([...mutationSummary(notes), `${total.passed} passed, ${total.failed} failed`].join('\n'));
}

function listedGoals(chapters: readonly LoadedChapter[], tasks: TaskLibrary): object[] {
  const records = blankRecords(labs, chapters, tasks.summaries);
  return Object.values(GOALS).map((goal) => ({
    id: goal.id,
    title: goal.title,
    items: planOf(goal, records).items.map(({ kind, id, minutes }) => ({ kind, id, minutes })),
  }));
}

function listedSituations(library: SituationLibrary): { id: string; title: string }[] {
  return library.pairs.flatMap(({ id: pair, situations }) =>
    situations.map((id) => {
      const { title, needs, whyNotCompared } = library.read(id).spec;
      return { id, title, pair, needs, whyNotCompared };
    }),
  );
}

function list(flags: Flags): void {
  const scanned = scanChapters(folderOf(flags));
  const chapters = scanned.chapters.map(({ number, chapter: { id, title, track, minutes, domains, steps } }) => ({
    id,
    number,
    title,
    track,
    minutes,
    domains,
    steps: steps.map((step) => step.id),
  }));
  const library = new TaskLibrary(folderOf(flags));
  const tasks = library.summaries.map(({ domain, ...task }) => {
    const reason = flags.json ? whySimulatorOnly(library.find(task.id)) : undefined;
    return { ...task, domains: [domain], backends: reason ? ['sim'] : ['sim', 'kind'], whySimulatorOnly: reason };
  });
  const repLibrary = new RepLibrary(folderOf(flags));
  const skills = inCourseOrder(repLibrary.skills, scanned.chapters);
  const reps = skills.flatMap(({ rep }) => repLibrary.summaries.filter(({ id }) => id === rep));
  // A teacher's folder has no goals.
  const goals = flags.json && flags.folder === undefined ? listedGoals(scanned.chapters, library) : [];
  const situations = listedSituations(new SituationLibrary(folderOf(flags)));
  if (flags.json) console.log(JSON.stringify({ chapters, tasks, skills, reps, situations, goals }));
  else {
    for (const { number, id, title } of chapters)
      console.log(`${String(number).padStart(3)}  ${id.padEnd(28)}${title}`);
    for (const { exam, id, title } of tasks) console.log(`${exam.padEnd(5)}${id.padEnd(27)} ${title}`);
    for (const { rep, name } of skills) console.log(`     ${rep.padEnd(27)} ${name}`);
    for (const { id, title } of situations) console.log(`     ${id.padEnd(27)} ${title}`);
  }
  const problems = [...scanned.broken.flatMap((one) => one.problems), ...library.problems, ...repLibrary.problems];
  for (const problem of problems) console.error(formatProblem(problem));
  total.failed += problems.length;
}

async function play(id: string, flags: Flags): Promise<void> {
  const library = librariesOf(flags)(id);
  const subject = library.has(id) ? library.draw(id, seedOf(flags)) : find(scanChapters(folderOf(flags)), id);
  const bench = new Bench(tools, inRealTime);
  try {
    await bench.start();
    await ('task' in subject ? tryTask(subject, bench, process) : tryChapter(subject, bench, process));
  } finally {
    await bench.dispose();
  }
}

/** Resolves to the exit code. */
async function main(): Promise<number> {
  const { values: flags, positionals } = parseArgs({ options: OPTIONS, allowPositionals: true });
  const [verb, ...names] = flags.help ? [] : positionals;
  const [name] = names;
  if (verb === 'check') await check(names, flags);
  else if (verb === 'record') await record(names, flags);
  else if (verb === 'mutate') await mutate(names, flags);
  else if (verb === 'list') list(flags);
  else if (verb === 'grade' && name) await grade(name, names.slice(1), flags);
  else if (verb === 'new' && name) console.log(newChapter(folderOf(flags), name));
  else if (verb === 'try' && name) await play(name, flags);
  else {
    console[flags.help ? 'log' : 'error'](USAGE);
    return flags.help ? 0 : 2;
  }
  return total.failed === 0 ? 0 : 1;
}

const code = await main().catch((error: unknown) => {
  console.error(error instanceof Error ? error.message : String(error));
  return 1;
});
process.stdout.write('', () => process.exit(code));
