import * as z from 'zod';

const id = z.number().int().positive();
const revision = z.number().int().min(0);
const isListed = z.boolean().optional();
const scope = z.strictObject({ namespace: z.string().max(63).optional(), showSystem: z.boolean() });

export const journeyValidators = {
  'journey:view': z.strictObject({ id: id.optional(), known: z.string().max(200).optional() }),
  'replay:cluster': z.strictObject({ revision, isListed }),
  'replay:graph': scope.extend({ revision, isListed }),
  'storage:view': scope.extend({ revision: revision.optional(), isListed }),
  'records:view': scope.extend({
    revision: revision.optional(),
    isListed,
    named: z.array(z.string().max(400)).max(100).optional(),
  }),
  'replay:moments': z.undefined(),
  'journey:step': z.strictObject({ id }),
  // Only main sends it; the window may not.
  'journey:mark': z.never(),
};
