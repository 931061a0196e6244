// How much processor time each suite may take. A run only reports it, because machines differ.

/** @typedef {'quick' | 'landing' | 'full'} Run */

/** In seconds, without a cache. A suite that depends on the run has two. @type {Record<string, number | { landing: number, full: number }>} */
const BUDGETS = {};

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
