import { ATTEMPT_ID, type ExamTaskRef } from '../contracts/ipc/exams.ts';

export const examWorkspaceId = ({ attempt, number }: ExamTaskRef): string => `${attempt}-task-${number}`;

export function parseExamWorkspaceId(id: string): ExamTaskRef | undefined {
  const [attempt = '', number] = id.split(/-task-([1-9]\d?)$/);
  return number && ATTEMPT_ID.test(attempt) ? { attempt, number: Number(number) } : undefined;
}
