import type { CheckSpecs } from '../../contracts/lab/index.ts';
import { gistOfResponse } from '../../explain/traffic/response-gist.ts';
import { code, withFullStop, type Sighting } from './sighting.ts';

const ERRORS_FROM = 400;

export const NO_ADDRESS: Sighting = { symptom: 'There is no address to send a request to.' };

function requestTo(url: string, { host, node, pod }: CheckSpecs['http']): string {
  const from = node === 'internet' ? 'outside the cluster' : (pod ?? node) && code(pod?.split('/').at(-1) ?? node!);
  return `A request to ${code(url)}${host ? ` for ${code(host)}` : ''}${from ? ` from ${from}` : ''}`;
}

/** The title stands for an HTML page, whose first lines say nothing. */
const TITLE = /<title>([^<]*)</i;

const wordsOf = (text: string): string[] => text.toLowerCase().match(/[\p{L}\d]+/gu) ?? [];

/** The line of a page that has most of the wanted words, if one has half of them. It is what the learner mistyped. */
function nearestLine(page: string, wanted: string): string | undefined {
  const words = wordsOf(wanted);
  const shared = (line: string): number => words.filter((word) => wordsOf(line).includes(word)).length;
  const [best] = page.split(/<[^<>]*>|\n/).toSorted((a, b) => shared(b) - shared(a));
  return best && shared(best) > 0 && shared(best) * 2 >= words.length ? best : undefined;
}

function contentOf(body: string, wanted = ''): string {
  const title = TITLE.exec(body)?.[1]?.trim();
  if (!title) return body.trim() ? `the response ${code(body)}` : 'an empty response';
  const line = nearestLine(body.replace(TITLE, '<'), wanted);
  return line ? `a page that says ${code(line)}` : `a page titled ${code(title)}, but not the right content`;
}

export function responseSighting(
  url: string,
  spec: CheckSpecs['http'],
  response: { readonly code: number; readonly body: string },
): Sighting {
  const request = requestTo(url, spec);
  if (spec.fails || response.code !== (spec.code ?? 200)) {
    const isError = !spec.fails && response.code >= ERRORS_FROM;
    const gist = isError ? gistOfResponse(response.body) : undefined;
    const words = gist ? ` It says ${code(gist)}.` : '';
    return {
      symptom: isError
        ? 'A test request got an error in response.'
        : 'A test request got a response that it should not get.',
      detail: `${request} got a response with status ${response.code}.${words}`,
    };
  }
  return {
    symptom: 'A test request got a response, but not the right one.',
    detail: `${request} got ${contentOf(response.body, spec.body)}.`,
  };
}

export function failureSighting(url: string, spec: CheckSpecs['http'], error: string): Sighting {
  const failed = spec.fails ? 'failed for another reason, so it shows nothing about this' : 'failed';
  return {
    symptom: spec.fails ? 'A test request failed, but not in the intended way.' : 'A test request did not get through.',
    detail: withFullStop(`${requestTo(url, spec)} ${failed}: ${error.replaceAll('`', "'")}`),
  };
}
