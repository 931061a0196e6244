// How much processor time each suite may take. A run only reports it, because machines differ.

/** @typedef {'check' | 'quick' | 'landing' | 'full'} Run */

/** In seconds, without a cache. A suite that depends on the run has two. @type {Record<string, number | { landing: number, full: number }>} */
const BUDGETS = {
  types: 30,
  format: 25,
  'script-types': 5,
  'window-types': 45,
  imports: 25,
  'dead-code': 15,
  lint: 110,
  audit: 5,
  book: 40,
  unit: 250,
  'conformance-sample': 25,
  window: 25,
  'api-conformance': 150,
  conformance: 220,
  host: { landing: 950, full: 2000 },
  e2e: { landing: 330, full: 1100 },
  chapters: { landing: 1000, full: 1900 },
  sweep: { landing: 180, full: 800 },
  packaged: 60,
  chromium: 160,
  firefox: 40,
  // Without the nodes, which the engine starts.
  kind: 150,
};

/** @param {string} suite @param {Run} run @returns {number | undefined} */
export function budgetOf(suite, run) {
  const budget = BUDGETS[suite];
  return typeof budget === 'object' ? budget[run === 'landing' ? 'landing' : 'full'] : budget;
}

/** @param {readonly import('./report.mjs').Outcome[]} outcomes @returns {string[]} */
export function budgetTable(outcomes) {
  /** @param {string} name @param {(string | number)[]} cells */
  const row = (name, ...cells) => name.padEnd(20) + cells.map((cell) => String(cell).padStart(11)).join('');
  const rows = outcomes.map(({ name, seconds, processorSeconds, budgetSeconds }) => {
    const isOver = (processorSeconds ?? 0) > (budgetSeconds ?? Infinity);
    return row(name, seconds, processorSeconds ?? '-', budgetSeconds ?? '-') + (isOver ? '  over budget' : '');
  });
  return [row('Seconds', 'elapsed', 'processor', 'budget'), ...rows];
}
