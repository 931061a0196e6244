import * as z from 'zod';
import { NODE_PARTS } from '../explain/inside-node.ts';
import type { InspectorRequests } from './inspector.ts';

const name = z.string().min(1).max(512);
const object = z.object({ apiVersion: name.optional(), kind: name, namespace: z.string().max(63).optional(), name });
export { object as objectRef };

export const inspectorValidators: Readonly<Record<keyof InspectorRequests, z.ZodType>> = {
  'inside:pod': z.strictObject({ object }),
  'inside:control-plane': z.undefined(),
  'inside:node': z.strictObject({ node: name, part: z.enum(NODE_PARTS), acceptHint: z.boolean() }),
  'object:summary': z.strictObject({ object }),
  'object:yaml': z.strictObject({ object, reveal: z.boolean() }),
  'object:events': z.strictObject({ object }),
  'object:logs': z.strictObject({ pod: object, container: name, previous: z.boolean() }),
  'object:related': z.strictObject({ object }),
  'object:history': z.strictObject({ object, reveal: z.boolean(), withStatus: z.boolean() }),
  'why:ask': z.strictObject({ object, acceptHint: z.boolean() }),
  'why:marks': z.undefined(),
  'why:flags': z.undefined(),
  'why:problems': z.undefined(),
  'request:sources': z.strictObject({ object }),
  'request:follow': z.strictObject({ url: z.string().max(2_000), from: name.optional() }),
};
