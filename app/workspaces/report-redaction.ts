// Removes secrets from a learner's report: by their place in a command, and by the values of the cluster's Secrets.
import { redact, REDACTED } from '../base/log/redact.ts';
import type { Cluster } from '../cluster/cluster.ts';
import type { ReportDetails } from '../contracts/ipc/workspaces.ts';
import type { Secret } from '../contracts/k8s/index.ts';
import { parseCommandLine, type SimpleCommand, type Word } from '../explain/errors/command/words.ts';

const LIST_LIMIT_MS = 3_000;
/** A shorter value would be found in every line. */
const MIN_VALUE_LENGTH = 4;
const SENSITIVE = /secret|base64|passw|token|credential|literal|--set\b/i;
const SENSITIVE_FLAG = /^-.*(passw(or)?d|token|key|literal)$/i;
/** Where the text of these programs ends up is not known. */
const WRITES_TEXT = /^(echo|printf|export|set|htpasswd|write-output|(set|add)-content)$/i;
const VARIABLE = /^(--env=)?[A-Z_][A-Z\d_]*=|^\$[\w:]+=/;
const ASSIGNMENT = /(?<=^|[;&] ?)(\w+=('[^']*'|"[^"]*"|[^\s;&])+( +(?=\w+=))?)+/g;
/** `key=`, `--flag=` or `--from-literal=key=`. The padding of base64 ends no key. */
const KEY = /^(--(from-literal|env|set)=)?[\w$:./-]+=(?=[^=])/;

export async function redactReport(details: ReportDetails, cluster: Cluster | undefined): Promise<ReportDetails> {
  const values = await secretValues(cluster);
  const clean = (text: string): string =>
    redact(values.reduce((rest, value) => rest.replaceAll(value, REDACTED), text));
  return { checks: details.checks.map(clean), commands: details.commands.map(redactCommand).map(clean) };
}

/** Plain and encoded, the longest first. The Secrets of the learner's own contexts are not read. */
async function secretValues(cluster: Cluster | undefined): Promise<string[]> {
  if (cluster?.provider !== 'sim' && cluster?.provider !== 'kind') return [];
  const secrets = await cluster.client
    .list<Secret>({ group: '', version: 'v1', resource: 'secrets' }, { signal: AbortSignal.timeout(LIST_LIMIT_MS) })
    // Many steps stop the API server, and they can be reported too.
    .catch(() => ({ items: [] }));
  return secrets.items
    .flatMap(({ data = {} }) => Object.values(data))
    .flatMap((encoded) => [encoded, Buffer.from(encoded, 'base64').toString().trim()])
    .filter((value) => value.length >= MIN_VALUE_LENGTH)
    .sort((a, b) => b.length - a.length);
}

function redactCommand(typed: string): string {
  // Further lines are usually the text of a file.
  const [line = '', ...more] = typed
    .trim()
    .replaceAll(/[\\`]\r?\n/g, ' ')
    .split(/\r?\n/);
  const hidden = [...parseCommandLine(line).flatMap((command) => hiddenWords(command, line)), ...assignments(line)];
  let result = '';
  let position = 0;
  for (const { text, start, end } of hidden.sort((a, b) => a.start - b.start)) {
    // It stands in a substitution that is already hidden.
    if (start < position) continue;
    result += `${line.slice(position, start)}${KEY.exec(text)?.[0] ?? ''}${REDACTED}`;
    position = end;
  }
  return `${result}${line.slice(position)}${more.length > 0 ? ' …' : ''}`;
}

/** The parser leaves out an assignment that no program follows. */
function assignments(line: string): Word[] {
  return [...line.matchAll(ASSIGNMENT)].map(({ 0: raw, index }) => ({
    text: raw,
    raw,
    start: index,
    end: index + raw.length,
  }));
}

function hiddenWords({ words, others }: SimpleCommand, line: string): Word[] {
  const isSensitive = SENSITIVE.test(line);
  const writer = words.findIndex(({ text }, index) => WRITES_TEXT.test(text) && (text !== 'set' || index === 0));
  const holdsValue = ({ text, raw }: Word): boolean => VARIABLE.test(text) || (isSensitive && /['"={]/.test(raw));
  const isHiddenArgument = (word: Word, index: number): boolean => {
    const before = words[index - 1]?.text ?? '';
    const isWritten = writer >= 0 && index > writer && !/^-\w$/.test(word.text);
    return isWritten || holdsValue(word) || before === '=' || SENSITIVE_FLAG.test(before);
  };
  const isHereString = ({ start }: Word): boolean => line.slice(0, start).trimEnd().endsWith('<<<');
  return [...words.filter(isHiddenArgument), ...others.filter((word) => holdsValue(word) || isHereString(word))];
}
