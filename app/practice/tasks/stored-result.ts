import type { TaskCheckView, TaskResult } from '../../contracts/practice/index.ts';

/** Up to version 0.13, a check had the author's `message`, and a `hint` that took its place. */
type StoredCheck = TaskCheckView & { readonly message?: string; readonly hint?: string; readonly isHintNew?: boolean };

function upgraded({ message, hint, isHintNew: _isHintNew, ...check }: StoredCheck): TaskCheckView {
  const finding = hint ?? (check.role === 'constraint' ? message : undefined);
  if (finding) return { ...check, finding };
  return message ? { ...check, tip: message } : check;
}

/** A result as any release has stored it. */
export const storedResult = (result: TaskResult): TaskResult => ({ ...result, checks: result.checks.map(upgraded) });
