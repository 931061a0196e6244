// What a run could not test, by what is missing.
import { appendFileSync, mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { root } from '../paths.mjs';

const LIST = '.cache/skipped.log';

/** A test's runner reports no reason, so its file tells what it needs. @type {[RegExp, string][]} */
const NEEDS = [
  [/\/flux-client\.test\.ts:/, 'Git and ORRERY_FLUX, the flux command, which the full run installs with micromamba'],
  [/\/git-(command|marks)\.test\.ts:/, 'Git'],
  [/\/tables\.test\.mjs: .*Go source/, "source/ in ORRERY_RECORDINGS, with Kubernetes' Go modules"],
  [/^app\/sim\/facts\/requests\.test\.ts:/, 'audit logs in ORRERY_RECORDINGS'],
  [/\.cluster\.test\.ts:|^kind[\w-]*\.spec\.ts:/, 'ORRERY_KIND_CLUSTER, the name of a kind cluster on this computer'],
  [/\.docker\.test\.ts:|\/offline-bundle\.test\.mjs:/, 'root on Linux, dockerd and busybox-static'],
  [
    /^orca\.spec\.ts:/,
    'the screen reader Orca on Linux, which the full run installs as root, and no other Orca running',
  ],
  [/^(faults|hardening)\.spec\.ts:/, 'root on Linux'],
  [/\/popular-set-ups\.test\.ts:/, 'Linux with micromamba, which installs starship and bash-completion'],
  [/\/nested\.test\.ts:/, 'zsh, fish, tmux and screen'],
  [/\/own-settings\.test\.ts:/, 'zsh, fish, pwsh, tmux, screen and the locale de_DE.UTF-8'],
  [/^app\/(terminal\/integration|cli\/portability|course\/solution-shell)\//, 'more shells: zsh, fish and pwsh'],
  [/\/python-client\.test\.ts:/, 'the package python3-kubernetes'],
  [/^app\/hosts\/challenge\.test\.ts:/, 'kube-scheduler and kube-controller-manager on PATH'],
];

/** @param {string} name of a skipped test; a suite may end it with `(needs WHAT)` @returns {string | undefined} */
function needOf(name) {
  const stated = /\(needs (.+)\)$/.exec(name)?.[1];
  return stated ?? NEEDS.find(([pattern]) => pattern.test(name.replaceAll('\\', '/')))?.[1];
}

/** @param {readonly string[]} skipped @returns {string[]} one line for each thing that is missing */
export function skippedSummary(skipped) {
  if (skipped.length === 0) return [];
  const needs = skipped.map(needOf);
  /** @param {string | undefined} need */
  const countOf = (need) => needs.filter((one) => one === need).length;
  /** @param {string | undefined} need */
  const lineOf = (need) =>
    `${String(countOf(need)).padStart(6)}  ${need ? `for lack of ${need}` : 'for other reasons'}`;
  const distinct = [...new Set(needs)].sort((a, b) => Number(!a) - Number(!b) || countOf(b) - countOf(a));
  return [`Skipped, and listed in ${LIST}:`, ...distinct.map(lineOf)];
}

/** Starts the list of this run. @returns {(outcome: import('./report.mjs').Outcome) => void} */
export function skippedRecorder() {
  const file = path.join(root, LIST);
  mkdirSync(path.dirname(file), { recursive: true });
  writeFileSync(file, '');
  return ({ name, result }) =>
    appendFileSync(file, (result.skipped ?? []).map((test) => `${name}: ${test}\n`).join(''));
}
