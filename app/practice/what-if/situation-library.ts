import { existsSync } from 'node:fs';
import path from 'node:path';
import { pairsSchema, situationRecordingSchema, type SituationRecording } from '../../contracts/lab/situation.ts';
import type { Pair, SituationAnswer } from '../../contracts/practice/index.ts';
import { readYaml } from '../../course/loader/front-matter.ts';
import { SIMULATED_NODES } from '../../course/place.ts';
import { readTaskFile } from '../tasks/folder.ts';
import { readSituation, readSituationHeader, type Situation, type SituationHeader } from './situation-file.ts';

/** The situations in `what-if/ID.md`. Planning a round reads only their list, `pairs.yaml`, and their headers. */
export class SituationLibrary {
  readonly folder: string;
  readonly #headers = new Map<string, SituationHeader>();
  #pairs: readonly Pair[] | undefined;

  constructor(labsFolder: string) {
    this.folder = path.join(labsFolder, 'what-if');
  }

  /** In the order of the course. @throws ChapterError */
  get pairs(): readonly Pair[] {
    return (this.#pairs ??= this.#readPairs());
  }

  get ids(): string[] {
    return this.pairs.flatMap(({ situations }) => situations);
  }

  has(id: string): boolean {
    return this.ids.includes(id);
  }

  pairOf(id: string): Pair {
    return this.pairs.find(({ situations }) => situations.includes(id))!;
  }

  fileOf(id: string): string {
    return path.join(this.folder, `${id}.md`);
  }

  recordingFileOf(id: string): string {
    return path.join(this.folder, `${id}.recording.json`);
  }

  /** @throws ChapterError */
  read(id: string, nodes: Readonly<Record<string, string>> = SIMULATED_NODES): Situation {
    return readSituation(this.fileOf(id), nodes);
  }

  /** @throws ChapterError */
  readonly headerOf = (id: string): SituationHeader => {
    if (!this.#headers.has(id)) this.#headers.set(id, readSituationHeader(this.fileOf(id)));
    return this.#headers.get(id)!;
  };

  recordingOf(id: string): SituationRecording | undefined {
    const file = this.recordingFileOf(id);
    return existsSync(file) ? situationRecordingSchema.parse(JSON.parse(readTaskFile(file))) : undefined;
  }

  /** What is told once the situation has played. */
  lessonOf({ spec, solution }: Situation): Omit<SituationAnswer, 'observed'> {
    const recording = this.recordingOf(spec.id);
    const comparison =
      recording?.cluster === 'kind'
        ? `A real cluster with Kubernetes ${recording.kubernetes} gave these outcomes too.`
        : `This was not compared with a real cluster. ${spec.whyNotCompared ?? ''}`.trim();
    return { explanation: solution.explanation, pair: this.pairOf(spec.id), comparison };
  }

  #readPairs(): Pair[] {
    const file = path.join(this.folder, 'pairs.yaml');
    if (!existsSync(file)) return [];
    const { parse, data } = readYaml(readTaskFile(file), file);
    return parse(pairsSchema, data);
  }
}
