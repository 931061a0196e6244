// The one line of an error response that is worth quoting.

const LONGEST = 120;
/** Error pages are short, and the patterns below must stay quick on any body. */
const READ_LENGTH = 8_000;

const UNSEEN = /<!--.*?-->|<(script|style|title)\b.*?<\/\1>/gis;
const BLOCK_TAG = /<\/?(?:p|div|h\d|li|tr|br|hr|pre|center|body|head|nav|header|footer|main|section)\b[^<>]*>/i;
const TAG = /<[a-z/!?][^<>]*>/gi;
const ENTITIES: Readonly<Record<string, string>> = { lt: '<', gt: '>', amp: '&', quot: '"', '#39': "'", nbsp: ' ' };

const TELLS_ERROR =
  /error|exception|fail|unavailable|refused|denied|forbidden|unauthori[sz]ed|invalid|missing|unable|cannot|can't|\bnot?\b|time[sd]? ?out|\bbad\b/i;

const isPage = (body: string): boolean => /<(!doctype html|html|title|body|h1|p)\b/i.test(body);

function textOf(markup: string): string {
  const text = markup.replace(TAG, '').replace(/&(lt|gt|amp|quot|#39|nbsp);/g, (_, name: string) => ENTITIES[name]!);
  return text.replace(/\s+/g, ' ').trim();
}

/**
 * The line that tells the error, or else the first one of a plain text. A page's title mostly names the site, so it
 * comes last, and a page that tells no error gives nothing.
 */
export function gistOfResponse(response: string): string | undefined {
  const body = response.slice(0, READ_LENGTH);
  if (!isPage(body)) {
    const lines = body.split('\n').map((line) => line.trim());
    const worded = lines.filter((line) => /[\p{L}\d]/u.test(line));
    return (worded.find((line) => TELLS_ERROR.test(line)) ?? worded[0])?.slice(0, LONGEST);
  }
  const title = textOf(/<title\b[^<>]*>([^<]*)/i.exec(body)?.[1] ?? '');
  const lines = body.replace(UNSEEN, '').split(BLOCK_TAG).map(textOf);
  // A heading that repeats the title says less than the paragraph below it.
  return [...lines.filter((line) => line !== title), title].find((line) => TELLS_ERROR.test(line))?.slice(0, LONGEST);
}
