// Tells a line of a command's output from a list of guesses, and finds the other candidates that it holds.

const CLOCK_TIME = /\b\d{4}[-/]\d\d[-/]\d\dT?|\d?\d:\d\d:\d\d(?:\.\d+)?Z?/g;

/** What programs print, and people do not type among their guesses. */
const SIGNS_OF_OUTPUT = [
  /\w=\S|\w"?: +\S/, // a key with its value
  /\S {3,}\S|\t/, // columns
  /\w "\S+" \w/, // a quoted name in a message
  /\d:\d\d\b/, // a time
  /\s\d+(?:m|s|h|d|[KMG]i)\d*[ms]?(?:\s|$)/, // an age or a quantity
  /\s\d+\/\d+\s|\s<none>/, // the column READY, or an empty one
];

const ID = /^(?=[\da-f]{8})[\da-f-]{12,}$/;

/** Such an ID can consist of digits alone. */
export const HEX_ID = /^[\da-f]{8,}$/;

/** Forms of a word in lower case. Two words of one form could answer the same question. */
const FORMS = [
  ID,
  /^\d+(\.\d+){3}$/, // an address
  /^\d+(\.\d+){3}\/\d+$/, // a range of addresses
  /^\d+\.\d+\.\d+$/, // a version
  /^\/[\w./-]+$/, // a path
  /^[a-z][\w-]*(\.[\w-]+)+(?<!\.go)$/, // a file, a domain or a field, but not the source file that wrote a log line
  /^[a-z\d]+(_[a-z\d]+)+$/, // a variable or a counter
];

/** The chance that another of a node's 100 containers shares four hex digits is 100 in 65,536. */
export const SHORTEST_ID = 4;

export const looksLikeOutput = (text: string): boolean => SIGNS_OF_OUTPUT.some((sign) => sign.test(text));

export const withoutTimes = (text: string): string => text.replaceAll(CLOCK_TIME, ' ');

/** A row may be copied with its table's header. */
export const isOneLine = (text: string): boolean => !text.replace(/^[A-Z][^a-z\n]*\n/, '').includes('\n');

export const isStartOfId = (word: string, id: string): boolean => ID.test(id) && id.startsWith(word);

/** Whether the answer stands out from ordinary words. */
export const hasForm = (answer: string): boolean => FORMS.some((form) => form.test(answer));

/** Whether the word could be taken for the answer, as a second address could for an address. */
export function isLookalike(word: string, answer: string): boolean {
  if (word === answer || isStartOfId(word, answer) || isStartOfId(answer, word)) return false;
  if (ID.test(answer)) return word.length >= SHORTEST_ID && /^[\da-f-]+$/.test(word);
  return FORMS.some((form) => form.test(answer) && form.test(word));
}
