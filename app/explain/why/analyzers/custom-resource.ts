import { conditionsOf, formatCondition } from '../../objects/conditions.ts';
import { causeInMessage } from '../causes/message-causes.ts';
import { definitionOf, operatorDown } from '../causes/operators.ts';
import { about, failureFirst, firstFinding, resultOf, type Analyzer } from '../finding.ts';
import { FLUX_KINDS, isOfFlux } from '../flux/objects.ts';
import { named } from '../words.ts';

const POSITIVE_CONDITIONS = new Set(['Ready', 'Available', 'Accepted', 'Programmed', 'Synced', 'Healthy']);

/** By convention only: the resource's operator, the objects that it owns, and its conditions. */
export const customResourceAnalyzer: Analyzer = {
  analyze(object, context) {
    const definition = definitionOf(object, context);
    if (!definition || (isOfFlux(object) && FLUX_KINDS.includes(object.kind))) return undefined;
    const failed = conditionsOf(object).find(({ type, status }) => POSITIVE_CONDITIONS.has(type) && status === 'False');
    const { plural } = definition.spec.names;
    const programs = context.cluster.capability('programs');
    const program = programs?.follows(plural) ? programs.current : undefined;
    const controller = program ? `Your program ${program.name}` : 'Its controller';
    const stopped =
      program && !program.running ? { summary: `${controller} is not running.`, component: 'program' } : undefined;
    if (isOfFlux(object) && context.cluster.provider === 'sim' && !program) {
      const summary = `${object.kind} is not simulated. Of Flux's kinds, only GitRepository and Kustomization are.`;
      return resultOf(about(object, summary, { isLimit: true }), object, `No controller reconciles ${named(object)}.`);
    }
    return failureFirst(
      resultOf(
        stopped ?? operatorDown(definition.spec.group, plural, context),
        object,
        `The controller for ${named(object)} is not working.`,
      ),
      resultOf(
        firstFinding(context.children(object), context.diagnose),
        object,
        `${named(object)} owns an object that is not ready.`,
      ),
      resultOf(
        failed &&
          about(object, `${controller} reports ${formatCondition(failed)}`, {
            because: causeInMessage(object, String(failed.message), context),
          }),
        object,
        `${named(object)} is not ready.`,
      ),
    );
  },
};
