// Plays a situation. The window and the author's tool differ only in how they run a command and let time pass.
import type { Cluster } from '../../cluster/cluster.ts';
import type { Observation, PlayedLine } from '../../contracts/lab/situation.ts';
import type { Observed, ShownLine } from '../../contracts/practice/index.ts';
import { milliseconds } from '../../grading/checks/duration.ts';
import { fillExpressions } from '../../grading/checks/expression.ts';
import type { TaskRun } from '../tasks/task-run.ts';
import { countIn, observeContainers, observeVisitors, tallyIn, textIn } from './observe.ts';
import type { Situation } from './situation-file.ts';

const CLUSTER_IP = "{{ services.filter(s, named(s, 'default', 'shop'))[0].spec.clusterIP }}";

export interface CommandResult {
  readonly code: number;
  readonly output: string;
}

export interface SituationPlayer {
  /** The situation's own, which has set the cluster up. */
  readonly task: Pick<TaskRun, 'context' | 'gradeNow'>;
  run(command: string): Promise<CommandResult>;
  wait(ms: number): Promise<unknown>;
  /** Gets all lines so far, before and after each command. */
  show?(lines: readonly ShownLine[]): Promise<void>;
}

interface Visit {
  readonly to: string;
  readonly from: string | undefined;
}

export const shownLineOf = (line: PlayedLine): ShownLine =>
  typeof line === 'string' ? { command: line } : { waitSeconds: milliseconds(line.wait) / 1_000 };

function expectSuccess(command: string, { code, output }: CommandResult): void {
  if (code !== 0) throw new Error(`${command} exited with ${code}: ${output}`);
}

export class SituationPlay {
  readonly #situation: Situation;
  readonly #player: SituationPlayer;
  readonly #observations: readonly Observation[];
  readonly #results = new Map<string, CommandResult>();
  readonly #visits = new Map<Observation, Visit>();

  constructor(situation: Situation, player: SituationPlayer) {
    this.#situation = situation;
    this.#player = player;
    this.#observations = situation.spec.outcomes.map(({ observe }) => observe);
  }

  /** Looks up where the visitors go. They keep these addresses, whatever the play does to the API. */
  async findVisits(): Promise<Visit[]> {
    const context = this.#player.task.context();
    for (const observation of this.#observations) {
      if (!('visitors' in observation)) continue;
      const { to = CLUSTER_IP, from } = observation.visitors;
      const address = await fillExpressions(to, context).catch((error: unknown) => {
        // A Pod that the play has deleted does not come back, so its visitors turn to the Service.
        if (!this.#visits.has(observation)) throw error;
        return fillExpressions(CLUSTER_IP, context);
      });
      this.#visits.set(observation, { to: address, from });
    }
    return [...this.#visits.values()];
  }

  /** True at the start, and again after a repair. */
  async isHealthy(): Promise<boolean> {
    if ((await this.#player.task.gradeNow()).score < 1) return false;
    for (const { to, from } of await this.findVisits())
      if ((await observeVisitors(this.#cluster, to, from)).value !== 'all') return false;
    return true;
  }

  /** @throws if a command fails whose success is not in question */
  async play(): Promise<void> {
    await this.findVisits();
    const inQuestion = this.#observations.flatMap((one) => ('success' in one ? one.success : []));
    await this.#playLines(this.#situation.spec.play, inQuestion);
  }

  /** Any of its commands may fail, because the learner may have done that part. */
  repair(): Promise<void> {
    const { repair } = this.#situation.spec;
    return this.#playLines(repair, repair);
  }

  async observe(): Promise<Observed[]> {
    const observed: Observed[] = [];
    for (const observation of this.#observations) observed.push(await this.#observe(observation));
    return observed;
  }

  /** What the map is to say under each Pod, by its name. */
  async podNotes(): Promise<Record<string, string>> {
    const { counts } = this.#situation.spec.shows;
    if (!counts) return {};
    const result = await this.#player.run(counts.of);
    expectSuccess(counts.of, result);
    const tally = [...tallyIn(result.output, counts.pattern)];
    return Object.fromEntries(tally.map(([pod, sum]) => [pod, `${sum} ${counts.noun}${sum === 1 ? '' : 's'}`]));
  }

  get #cluster(): Cluster {
    return this.#player.task.context().cluster;
  }

  async #playLines(lines: readonly PlayedLine[], mayFail: readonly PlayedLine[]): Promise<void> {
    const player = this.#player;
    let shown: readonly ShownLine[] = [];
    for (const line of lines) {
      shown = [...shown, shownLineOf(line)];
      await player.show?.(shown);
      if (typeof line !== 'string') {
        await player.wait(milliseconds(line.wait));
        continue;
      }
      const result = await player.run(line);
      this.#results.set(line, result);
      if (!mayFail.includes(line)) expectSuccess(line, result);
      shown = shown.with(-1, { command: line, output: result.output });
      await player.show?.(shown);
    }
  }

  async #observe(observation: Observation): Promise<Observed> {
    if ('containers' in observation) return observeContainers(this.#cluster, observation.containers);
    if ('visitors' in observation) {
      const { to, from } = this.#visits.get(observation)!;
      return observeVisitors(this.#cluster, to, from);
    }
    if ('success' in observation) {
      const { code, output } = this.#results.get(observation.success)!;
      return { value: code === 0 ? 'succeeded' : 'failed', command: observation.success, output };
    }
    const { of: command, pattern } = 'text' in observation ? observation.text : observation.count;
    const result = await this.#player.run(command);
    expectSuccess(command, result);
    const read = 'text' in observation ? textIn : countIn;
    return { value: read(result.output, pattern), command, output: result.output };
  }
}
