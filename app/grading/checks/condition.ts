import { celFinding } from '../findings/cel-finding.ts';
import { celSighting } from '../sightings/cel-sighting.ts';
import type { CheckContext, CheckResult } from './check.ts';
import { parseExpression, variablesOf } from './expression.ts';

interface FileVariables {
  readonly name: string;
  readonly variables: Readonly<Record<string, unknown>>;
}

/** An expression must be true. One that throws, as it does for a missing field, has failed with that `error`. */
export async function judgeCondition(
  expression: string,
  context: CheckContext,
  file?: FileVariables,
): Promise<CheckResult> {
  const variables = await variablesOf(expression, context, file?.variables);
  const program = parseExpression(expression);
  let error: string | undefined;
  try {
    if (program(variables) === true) return { passed: true, expected: '', observed: '' };
  } catch (thrown) {
    error = (thrown as Error).message;
  }
  const found = context.wantsFindings ? celFinding(expression, variables, file?.name) : { expected: '', observed: '' };
  return { passed: false, ...found, seen: celSighting(expression, variables), ...(error && { error }) };
}

/** For manifests that are not the cluster's objects. @param where begins the sentence about one of their fields */
export async function judgeDocuments(
  expression: string,
  context: CheckContext,
  where: string,
  variables: FileVariables['variables'],
): Promise<CheckResult> {
  const { seen, ...result } = await judgeCondition(expression, context, { name: 'the manifests', variables });
  return { ...result, ...(seen?.isValue && { seen: { detail: `${where}: ${seen.detail}` } }) };
}
