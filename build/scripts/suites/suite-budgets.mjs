// How much processor time each suite may take. A run only reports it, because machines differ.

/** @typedef {'check' | 'quick' | 'landing' | 'full'} Run */

/** In seconds, without a cache. A suite that depends on the run has two. @type {Record<string, number | { landing: number, full: number }>} */
const BUDGETS = {
  types: 40,
  format: 40,
  'script-types': 5,
  'window-types': 65,
  imports: 45,
  'dead-code': 25,
  lint: 180,
  audit: 5,
  book: 35,
  unit: 400,
  'conformance-sample': 25,
  window: 25,
  'api-conformance': 220,
  conformance: 320,
  host: { landing: 1050, full: 2000 },
  e2e: { landing: 810, full: 1100 },
  chapters: { landing: 1350, full: 1900 },
  sweep: { landing: 220, full: 800 },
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
