import type { NodeRecords } from '../container-runtime/records/node-records.ts';
import type { JournalLine } from './journal.ts';

type SavedLine = readonly [at: number, unit: string, source: string, text: string];

interface Page {
  /** Counts all pages that the machine ever wrote. */
  readonly number: number;
  readonly lines: readonly SavedLine[];
}

const PAGES = 40;
const PAGE_LINES = 25;
const LONGEST_LINE = 4_096;

/** The end of a machine's journal in the timeline. It is a ring of pages, so that a new line rewrites only one of them. */
export class SavedJournal {
  readonly #records: Pick<NodeRecords, 'get' | 'put'>;
  #last: Page = { number: 0, lines: [] };

  constructor(records: Pick<NodeRecords, 'get' | 'put'>) {
    this.#records = records;
  }

  /** Once, before the first `append`. */
  read(): SavedLine[] {
    const pages = Array.from({ length: PAGES }, (_, slot) => this.#records.get<Page>(`journal/${slot}`) ?? [])
      .flat()
      .sort((one, other) => one.number - other.number);
    this.#last = pages.at(-1) ?? this.#last;
    return pages.flatMap(({ lines }) => lines);
  }

  append(lines: readonly JournalLine[]): void {
    const rest = lines
      .slice(-PAGES * PAGE_LINES)
      .map(({ at, unit, source, text }): SavedLine => [at, unit, source, text.slice(0, LONGEST_LINE)]);
    while (rest.length > 0) {
      const { number, lines: before } = this.#last;
      const page = before.length < PAGE_LINES ? this.#last : { number: number + 1, lines: [] };
      this.#last = { ...page, lines: [...page.lines, ...rest.splice(0, PAGE_LINES - page.lines.length)] };
      this.#records.put(`journal/${page.number % PAGES}`, this.#last);
    }
  }
}
