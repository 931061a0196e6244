import { LOCAL } from '../../contracts/lab/index.ts';
import { shownLine } from '../../course/run/solution.ts';

/** Fields of a chapter or task that the learner never reads as commands. */
const HIDDEN_FIELDS = new Set(['alternatives', 'setup', 'cel', 'manifests', 'files']);
/** These exist on nodes only, whose shell is the same on every system. */
const NODE_PROGRAM = /^(sudo|apt-\w+|crictl|etcdctl|etcdutl|journalctl|kubeadm|systemctl|exit)\b/;
const BUNDLED_PROGRAM = /^(kubectl|k|helm|lab) /;
const UNIX_PROGRAM = /^(awk|base64|curl|cut|export|grep|head|jq|openssl|sed|tail|wc) /;
const OTHER_SHELL = /\b(ssh|lab shell|kubectl (exec|debug|run)|on (a|the) node|sidecar)\b/i;

const unescapeHtml = (html: string): string =>
  html.replaceAll(/&#x(\w+);/g, (_, hex: string) => String.fromCodePoint(Number.parseInt(hex, 16)));

/** The commands for the learner's own shell in a loaded chapter or task: in its text, hints, messages and solutions. */
export function shownCommands(loaded: object): string[] {
  // Prose does not say which shell a mention of `grep` is for.
  const hasOtherShell = OTHER_SHELL.test(JSON.stringify(loaded));
  const isCommand = (code: string) => BUNDLED_PROGRAM.test(code) || (!hasOtherShell && UNIX_PROGRAM.test(code));

  function visit(value: unknown, field: string): string[] {
    if (HIDDEN_FIELDS.has(field) || value === null) return [];
    if (typeof value === 'string') return codeIn(value, field).filter(isCommand);
    if (Array.isArray(value) && field === 'wrong') return [];
    if (Array.isArray(value) && field === 'solve')
      return value.filter((line) => typeof line === 'string').map(shownLine);
    if (typeof value !== 'object') return [];
    if ('command' in value && 'machine' in value)
      return value.machine === LOCAL ? String(value.command).split('\n') : [];
    return Object.entries(value).flatMap(([key, inner]) => visit(inner, key));
  }

  const commands = visit(loaded, '').map((line) => line.trim().replaceAll(/\$\{([A-Z][A-Z0-9_]*)\}/g, '$1'));
  return [...new Set(commands)].filter((line) => line !== '' && !NODE_PROGRAM.test(line));
}

function codeIn(text: string, field: string): string[] {
  const pattern =
    field === 'html' ? /<code(?: class="language-\w+" data-machine="local")?>([^<]+)</g : /`([^`]+)`(\{on=)?/g;
  return [...text.matchAll(pattern)].flatMap(([, code = '', mark]) => (mark ? [] : unescapeHtml(code).split('\n')));
}
