// The checks that judge a whole state rather than one object (see docs/contributing/writing-tasks.md).
import * as z from 'zod';
import { removedField } from './removed.ts';

const text = z.union([z.string(), z.number().transform(String)]);
const labels = z.record(z.string(), text);

/** `Kind namespace/name`, `Kind name`, `File node:/path` or `File path`; `*` is a wildcard. */
const objectKey = z.string().regex(/^([A-Z]\w+|\*) \S+$/, 'needs the form "Kind namespace/name"');
export const objectKeys = z.array(objectKey);

/** The objects that `unchanged` leaves out. Only the keys count. */
const exceptions = z.record(objectKey, z.union([z.enum(['all', 'new', 'existing']), z.array(z.string())]));

/** Connections with these Pods. What is left out is not restricted. */
const connections = z.array(
  z.strictObject({
    namespace: z.string().optional(),
    /** One address outside the Pod network, in place of Pods. */
    address: z.ipv4().optional(),
    namespaceLabels: labels.optional(),
    pods: labels.optional(),
    ports: z.array(z.string().regex(/^(TCP|UDP|SCTP)\/\d+$/, 'needs the form TCP/80')).optional(),
  }),
);
export type Connections = z.infer<typeof connections>;

/** Without a namespace, a permission applies to the whole cluster. */
const grants = z.array(
  z.strictObject({
    namespace: z.string().optional(),
    apiGroup: z.string().default(''),
    resources: z.array(z.string()),
    verbs: z.array(z.string()),
  }),
);
export type Grants = z.infer<typeof grants>;

export const taskCheckSpecs = {
  /** These, or all that the action `state.record` saved, are as they were then. */
  unchanged: z.strictObject({
    only: objectKeys.optional(),
    /** Only changes in or below fields of these names count. `uid` stands for deleting the object. */
    fields: z.array(z.string()).optional(),
    except: exceptions.default({}),
    /** The texts that files in the learner's folder began with. */
    files: z.record(z.string(), z.string()).default({}),
    mentioned: removedField('Delete it, and name the objects under only.'),
  }),
  /** What worked in the saved state still works, the targets aside. */
  intact: z.strictObject({ targets: objectKeys }),
  /** The cluster is as secure as in the saved state. */
  secure: z.strictObject({
    targets: objectKeys,
    privileged: objectKeys,
    openNamespaces: z.array(z.string()).default([]),
  }),
  /** The API server records the same requests as it would with this policy. */
  auditPolicy: z.strictObject({
    omitStages: z.array(z.literal('RequestReceived')).default([]),
    rules: z.array(
      z.strictObject({
        level: z.enum(['None', 'Metadata', 'Request', 'RequestResponse']),
        verbs: z.array(z.string()).default([]),
        namespaces: z.array(z.string()).default([]),
        resources: z
          .array(z.strictObject({ group: z.string().default(''), resources: z.array(z.string()) }))
          .default([]),
      }),
    ),
  }),
  /** An expression over a file, or over the files of a directory. Without `node`, it is in the learner's folder. */
  file: z.strictObject({ node: z.string().optional(), path: z.string(), cel: z.string() }),
  /** A folder of the learner builds on `base`, and renders `documents` that satisfy the expression and are applied. */
  overlay: z.strictObject({ path: z.string(), base: z.string(), cel: z.string() }),
  /** What the NetworkPolicies would allow the Pods with these labels, whichever other Pods exist. */
  networkPolicy: z
    .strictObject({
      namespace: z.string(),
      /** This policy must do it without the others as well. */
      name: z.string().optional(),
      pods: labels,
      /** Pods with these labels are not meant. */
      exceptPods: labels.optional(),
      direction: z.enum(['ingress', 'egress']),
      /** These are allowed, all others except `mayAllow` are denied, and nothing else in the namespace is restricted. */
      allows: connections.optional(),
      mayAllow: connections.default([]),
      /** `any`: another check judges the other direction, so it may be restricted too. */
      otherDirection: z.literal('any').optional(),
      /** These are denied. */
      denies: connections.optional(),
      /** With `denies`: every other connection in the namespace is allowed. */
      allowsRest: z.literal(true).optional(),
    })
    .refine(({ allows, denies }) => !allows !== !denies, 'needs either allows or denies'),
  /** The subject has `grants`, and nobody has gained any other permission than these and `mayGrant`. */
  rbac: z.strictObject({
    subject: z.string().regex(/^(User|Group) \S+$/, 'needs the form "User NAME" or "Group NAME"'),
    grants,
    mayGrant: grants.default([]),
  }),
} as const;
