/**
 * What the figures of `npm run bench` should come to, on two cores: `most` or `least`. Measured, never asserted: a busy
 * machine says nothing about the program. Only what a learner would notice has one.
 */
export const BUDGETS = {
  start: { startMs: { most: 1_000 }, clusterMs: { most: 300 }, kubectlMs: { most: 1_000 } },
  planes: { installRatio: { most: 2 }, openRatio: { most: 2 }, idleCpuRatio: { most: 2 } },
  saved: { savedGrowthTimes: { most: 12 }, openGrowthTimes: { most: 12 } },
  disks: { timeGrowthTimes: { most: 1.5 }, savedGrowthTimes: { most: 1.5 } },
  journey: { queryMs: { most: 100 }, hopMs: { most: 100 } },
  why: { deploymentMs: { most: 100 }, serviceMs: { most: 100 }, brokenMs: { most: 100 }, problemsMs: { most: 100 } },
  rehearsal: { timesRealTime: { least: 30 } },
  // Sixty frames a second leave 16 ms for each; what it costs the window is told by processor time, whatever else the machine does.
  diagram: {
    framesPerSecond: { least: 60 },
    objectsFramesPerSecond: { least: 60 },
    longestFrameMs: { most: 50 },
    objectsLongestFrameMs: { most: 50 },
    frameCostMs: { most: 16 },
    frameCost300Ms: { most: 16 },
    frameCostPrintingMs: { most: 16 },
    frameCostInspectorMs: { most: 16 },
    largeFramesPerSecond: { least: 60 },
    largeLongestFrameMs: { most: 50 },
    largeFrameCostMs: { most: 16 },
  },
  continue: { continueMs: { most: 1_000 }, returnMs: { most: 1_000 } },
  workspaces: {
    beginMs: { most: 1_000 },
    continueMs: { most: 1_000 },
    openMs: { most: 500 },
    slowestOpenMs: { most: 1_000 },
    taskOpenMs: { most: 500 },
    slowestTaskOpenMs: { most: 1_000 },
    returnMs: { most: 1_000 },
    tickMs: { most: 200 },
    restedGrowthPercent: { most: 25 },
  },
  figures: { addedPercent: { most: 10 } },
  reading: { tickMs: { most: 200 }, idleCpuPercent: { most: 5 } },
  today: { nextRepMs: { most: 250 } },
  context: { mapMs: { most: 10_000 } },
  runaway: {
    slowestAnswerMs: { most: 250 },
    floodHourMs: { most: 60_000 },
    floodSlowestAnswerMs: { most: 250 },
    floodProblems: { most: 1 },
  },
  app: { startMs: { most: 2_000 } },
};

/** The budget of a figure and what part of it was used: 0.5 is half the time, or twice the speed. Undefined: it has none. */
export function budgetOf(bench, figure, value) {
  const budget = BUDGETS[bench]?.[figure];
  if (!budget) return undefined;
  const ratio = budget.most === undefined ? budget.least / value : value / budget.most;
  return { ...budget, ratio: Number(ratio.toFixed(2)) };
}
