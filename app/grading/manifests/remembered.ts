import type { CheckContext } from '../checks/check.ts';

/** A failing check runs every second, so slow work is repeated only when its input has changed or it has thrown. */
export function remembered<T>({ memory }: Pick<CheckContext, 'memory'>, key: string, input: string, work: () => T): T {
  const known = memory.get(key) as { input: string; result: T } | undefined;
  if (known?.input === input) return known.result;
  const result = work();
  memory.set(key, { input, result });
  if (result instanceof Promise) result.catch(() => memory.delete(key));
  return result;
}
