import * as z from 'zod';
import { GATES } from '../../../contracts/trace/gates.ts';

export const objectRef = z.object({ kind: z.string(), namespace: z.string().optional(), name: z.string() });
export const stoppedComponents = z.array(z.object({ id: z.string(), isNodeOff: z.boolean().optional() })).readonly();
export const savedRefusal = z.object({
  gate: z.enum(GATES),
  sender: z.string(),
  user: z.string().optional(),
  plugin: z.string().optional(),
  reason: z.string(),
  code: z.number(),
});

/** Something has gone wrong. */
const FAILURES = [
  'refused',
  'unschedulable',
  'unpulled',
  'unstartable',
  'crashed',
  'backoff',
  'probe',
  'unready',
  'warning',
  'gaveUp',
  'notReady',
] as const;

const FACT_TYPES = [
  ...FAILURES,
  // The learner's own doing.
  ...(['asked', 'answered', 'power'] as const),
  // The API server passes a request on.
  ...(['called', 'callEnded'] as const),
  // A commit is pushed, fetched or applied.
  'git',
  // A controller acts.
  ...(['created', 'deleted', 'scaled'] as const),
  // The life of a Pod.
  ...(['placed', 'ready', 'restarted', 'finished', 'gone'] as const),
  // A workload reaches its goal.
  ...(['settled', 'complete'] as const),
  // Services, claims and nodes.
  ...(['routed', 'unrouted', 'unmatched', 'addressed', 'bound', 'silent', 'nodeReady'] as const),
] as const;

/** Something that happened, as data. */
const fact = z.object({
  type: z.enum(FACT_TYPES),
  /** Tells facts of one type apart: the verb of a request, the kind of a probe, the reason of a warning. */
  variant: z.string().optional(),
  /** Who did or reported it. */
  component: z.string(),
  /** What it is part of the story of: a Pod's top owner, a Service, or the object itself. */
  subject: objectRef.optional(),
  object: objectRef.optional(),
  node: z.string().optional(),
  container: z.string().optional(),
  image: z.string().optional(),
  /** The paths of the first few fields that the learner changed. */
  fields: z.array(z.string()).optional(),
  /** The learner's program, if it decided by itself what to write. */
  tool: z.string().optional(),
  /** The Pod is only the record of a static Pod. */
  isMirror: z.boolean().optional(),
  /** Kubernetes' own message. */
  message: z.string().optional(),
  /** An exit code or an HTTP status. */
  code: z.number().optional(),
  /** The gate that stopped the request, or the request that a warning reports. */
  refusal: savedRefusal.optional(),
  /** The replicas before, and the replicas wanted. */
  from: z.number().optional(),
  to: z.number().optional(),
  /** The subject has a new Pod template. */
  rollout: z.enum(['rolling', 'recreate']).optional(),
  /** The reason that a controller gave, and the object that it was looking at. */
  grounds: z
    .object({
      object: objectRef,
      gap: z.object({ kind: z.string(), name: z.string(), wanted: z.number(), actual: z.number() }).optional(),
      plain: z.string(),
      waitedMs: z.number().optional(),
    })
    .optional(),
  /** The revision of etcd just before it happened. */
  before: z.number().int().min(0).optional(),
});
export type Fact = z.infer<typeof fact>;
export type FactType = Fact['type'];

/** The facts that one beat tells: the first of them, and what the others added. Saved with the journey. */
export const foldedFact = fact.extend({
  id: z.number(),
  /** The first of the objects and nodes, and how many objects there are. */
  objects: z.array(objectRef),
  count: z.number(),
  nodes: z.array(z.string()),
  /** How many of the subject's Pods became ready since its controller last acted. */
  afterReady: z.number().optional(),
  /** It stands for all further rounds of the same thing. */
  isRepeated: z.boolean().optional(),
  revision: z.number().int().min(0),
  atMs: z.number(),
  stopped: stoppedComponents,
  frame: z.number().int().min(0).optional(),
  inferred: z.boolean().optional(),
});
export type FoldedFact = z.infer<typeof foldedFact>;

export const isFailure = ({ type }: Fact): boolean => (FAILURES as readonly FactType[]).includes(type);
