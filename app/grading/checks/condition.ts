import { celFinding } from '../findings/cel-finding.ts';
import type { CheckContext, CheckResult } from './check.ts';
import { parseExpression, variablesOf } from './expression.ts';

interface FileVariables {
  readonly name: string;
  readonly variables: Readonly<Record<string, unknown>>;
}

/** An expression must be true. @throws when it does, unless the context asks for findings: a missing field is one */
export async function judgeCondition(
  expression: string,
  context: CheckContext,
  file?: FileVariables,
): Promise<CheckResult> {
  const variables = await variablesOf(expression, context, file?.variables);
  const program = parseExpression(expression);
  let error: string | undefined;
  try {
    const passed = program(variables) === true;
    if (passed || !context.wantsFindings) return { passed, expected: '', observed: '' };
  } catch (thrown) {
    if (!context.wantsFindings) throw thrown;
    error = (thrown as Error).message;
  }
  return { passed: false, ...celFinding(expression, variables, file?.name), ...(error && { error }) };
}
