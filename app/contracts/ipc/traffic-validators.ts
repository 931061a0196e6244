import * as z from 'zod';
import type { TrafficRequests } from '../explain/traffic.ts';

const target = z.strictObject({ to: z.string().min(1).max(2_000), from: z.string().min(1).max(512).optional() });

export const trafficValidators: Readonly<Record<keyof TrafficRequests, z.ZodType>> = {
  'traffic:view': z.strictObject({ preview: target.optional() }),
  'traffic:set': z.strictObject({ target, isOn: z.boolean() }),
  'traffic:forget-request': z.undefined(),
  'traffic:why': z.strictObject({ acceptHint: z.boolean() }),
};
