// The words in capitals that the course's commands leave to the learner. The text marks them, and advice knows them.
const NAMES =
  'NAME|POD|NODE|NAMESPACE|DEPLOYMENT|REPLICASET|SUSPECT|SERVICE|CONTAINER|FILE|FOLDER|IMAGE|TYPE|KIND|RELEASE|CHART|REVISION|KEY|VALUE|COUNT|ID|URL|COMMAND|NUMBER|AMOUNT|VARIABLE|RESOURCE|ROLE|USER|ACCOUNT|SECRET|HOST|PORT|PATH|LEVEL|TEXT|ADDRESS|UNIT|PID|CLASS|FILENAME|TOKEN';
/** Not a variable (`$POD`, `POD=$(…)`, `PORT=80`) or a column's heading (`NAME:.metadata.name`). */
export const PLACEHOLDER = new RegExp(`(?<![\\w$-]|\\$\\{)(${NAMES})(?![\\w-]|:\\.|=[$\\d])`);

/** The pieces of one word of a command. Those at odd positions stand for a value that the learner fills in. */
export const splitPlaceholders = (word: string): string[] => word.split(PLACEHOLDER);

export const PLACEHOLDER_TITLE = 'A placeholder: replace it with your own value';
