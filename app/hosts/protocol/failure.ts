import { OrreryError, toErrorData } from '../../base/errors/index.ts';
import type { Log } from '../../base/log/index.ts';
import type { Answer } from '../../contracts/ipc/index.ts';
import { DEFECT_CODE } from '../../shared/defect.ts';

/**
 * The answer to a request that threw. A refusal is not logged. What the system refused, such as a write to a full disk,
 * and work that was aborted are warnings. Anything else is an error, which fails a window test.
 */
export function failedAnswer(channel: string, error: unknown, log: Log): Answer<never> {
  const { code, message, remedy } = toErrorData(error);
  // `toErrorData` has logged a defect.
  if (!(error instanceof OrreryError) && code !== DEFECT_CODE) {
    const isExpected = code !== 'unexpected' || (error as Error | undefined)?.name === 'AbortError';
    log[isExpected ? 'warn' : 'error'](`${channel} failed:`, error);
  }
  return { ok: false, error: { code, message, ...(remedy ? { remedy } : {}) } };
}
