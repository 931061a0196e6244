import type { CheckSpecs } from '../../contracts/lab/index.ts';
import { code, withFullStop, type Sighting } from './sighting.ts';

const ERRORS_FROM = 400;

export const NO_ADDRESS: Sighting = { symptom: 'There is no address to send a request to yet.' };

function requestTo(url: string, { host, node, pod }: CheckSpecs['http']): string {
  const from = node === 'internet' ? 'outside the cluster' : (pod ?? node) && code(pod?.split('/').at(-1) ?? node!);
  return `A request to ${code(url)}${host ? ` for ${code(host)}` : ''}${from ? ` from ${from}` : ''}`;
}

/** The title stands for an HTML page, whose first lines say nothing. */
const TITLE = /<title>([^<]*)</i;

export function responseSighting(
  url: string,
  spec: CheckSpecs['http'],
  response: { readonly code: number; readonly body: string },
): Sighting {
  const request = requestTo(url, spec);
  if (spec.fails || response.code !== (spec.code ?? 200)) {
    const isError = !spec.fails && response.code >= ERRORS_FROM;
    return {
      symptom: isError
        ? 'A test request got an error in response.'
        : 'A test request got a response that it should not get.',
      detail: `${request} got a response with status ${response.code}.`,
    };
  }
  const title = TITLE.exec(response.body)?.[1]?.trim();
  const text = response.body.trim();
  const page = title ? `a page titled ${code(title)}, but not the right content` : text && `the response ${code(text)}`;
  return {
    symptom: 'A test request got a response, but not the right one.',
    detail: `${request} got ${page || 'an empty response'}.`,
  };
}

export function failureSighting(url: string, spec: CheckSpecs['http'], error: string): Sighting {
  return {
    symptom: spec.fails ? 'A test request failed, but not in the intended way.' : 'A test request did not get through.',
    detail: withFullStop(`${requestTo(url, spec)} failed: ${error.replaceAll('`', "'")}`),
  };
}
