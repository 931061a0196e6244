import { OrreryError } from '../../base/errors/index.ts';

/** The JSON that the API server sent. @throws `http-CODE`, with the server's message */
export function readAnswer(answer: { code: number; body: string }, method: string, path: string): unknown {
  if (answer.code < 300) return JSON.parse(answer.body);
  let message = answer.body.slice(0, 300);
  try {
    message = (JSON.parse(answer.body) as { message: string }).message;
  } catch {
    // Not a Status object: the text is shown as it is.
  }
  throw new OrreryError(`http-${answer.code}`, `${method} ${path}: ${message}`);
}
