import * as z from 'zod';
import { finishedCommand } from '../explain/command-help.ts';
import { GOAL_IDS } from '../lab/goals.ts';
import { EXAM_IDS } from '../practice/exams.ts';
import type { RequestChannel } from './channels.ts';
import { challengeValidators } from './challenges.ts';
import { examValidators } from './exam-validators.ts';
import { labValidators } from './lab.ts';
import { workspaceValidators } from './workspace-validators.ts';
import { journeyValidators } from './journey-validators.ts';
import { inspectorValidators, objectRef } from './inspector-validators.ts';
import { practiceValidators } from './practice.ts';
import { todayValidators } from './today.ts';
import { standInSettings, trafficValidators } from './traffic-validators.ts';
import { stageValidators } from './stage-validators.ts';
import { terminalSettings, terminalValidators } from './terminal-validators.ts';

/**
 * What each channel accepts. Main checks every payload with these before anything else sees it; a channel without a
 * validator does not exist (the type demands one for each).
 */
const nothing = z.undefined();
const picture = z.instanceof(Uint8Array).refine(({ length }) => length <= 50_000_000, 'is larger than 50 MB');
const name = z.string().regex(/^[a-z0-9][a-z0-9-]{0,62}$/);
/** A part of the diagram, `kubelet/worker-1`. */
const part = z
  .string()
  .min(1)
  .max(300)
  .regex(/^[a-z0-9][a-z0-9./-]*$/);
const cluster = z
  .string()
  .min(1)
  .max(500)
  .regex(/^(sim|kind\/[a-z0-9][a-z0-9.-]{0,48}|context\/.+)$/);
const kindName = z.string().regex(/^[a-z0-9][a-z0-9.-]{0,48}$/);
const text = z.string().max(10_000);
const revision = z.number().int().min(0);
const step = z.strictObject({ chapter: name, step: name });

export const validators: Readonly<Record<RequestChannel, z.ZodType>> = {
  'app:info': nothing,
  'app:notices': nothing,
  'settings:get': nothing,
  'settings:set': z.strictObject({
    theme: z.enum(['light', 'dark', 'system']).optional(),
    chapter: name.optional(),
    goal: z.enum(GOAL_IDS).optional(),
    examDates: z.partialRecord(z.enum(EXAM_IDS), z.iso.date()).optional(),
    exam: z.enum([...EXAM_IDS, 'all']).optional(),
    controls: z.enum(['gradual', 'all']).optional(),
    startOn: z.enum(['home', 'last']).optional(),
    textStep: z.number().int().min(-1).max(6).optional(),
    ...terminalSettings,
    terminalFontSize: z.number().int().min(8).max(32).optional(),
    layout: z.record(z.string().max(40), z.array(z.number().min(0).max(100)).max(8)).optional(),
  }),
  ...workspaceValidators,
  'help:explain': finishedCommand,
  'help:has-ended': nothing,
  'hosts:state': nothing,
  'cluster:snapshot': nothing,
  'cluster:reset': nothing,
  'cluster:inspect': z.strictObject({ id: part }),
  'cluster:packet': z.strictObject({
    from: part,
    address: z.ipv4(),
    port: z.number().int().min(1).max(65_535),
    protocol: z.enum(['tcp', 'udp']),
  }),
  'graph:get': z.strictObject({
    namespace: name.optional(),
    showSystem: z.boolean(),
    known: text.optional(),
    selected: objectRef.optional(),
  }),
  'clusters:list': nothing,
  'clusters:view': z.strictObject({ id: cluster, mayChange: z.boolean().optional() }),
  'clusters:make': z.strictObject({
    name: kindName,
    workers: z.number().int().min(0).max(5),
    controlPlanes: z.literal([1, 3]).optional(),
    retain: z.boolean(),
  }),
  'clusters:cancel': z.strictObject({ name: kindName }),
  'clusters:power': z.strictObject({ name: kindName, on: z.boolean() }),
  'clusters:delete': z.strictObject({ name: kindName }),
  ...journeyValidators,
  ...trafficValidators,
  'trace:since': z.strictObject({ seq: z.number().int().min(0) }),
  'time:state': nothing,
  'time:set': z.strictObject({ paused: z.boolean().optional(), speed: z.number().min(0.01).max(10_000).optional() }),
  'time:step': nothing,
  'time:skip': z.strictObject({ until: z.number().min(0) }),
  'timers:view': nothing,
  'stand-ins:add': z.strictObject({ image: z.string().min(1).max(400) }),
  'stand-ins:in-pod': z.strictObject({ pod: z.string().min(1).max(400) }),
  'stand-ins:configure': z.strictObject({ image: z.string().min(1).max(400), change: standInSettings }),
  'stand-ins:list': nothing,
  'outbound:allow': z.strictObject({ address: z.string().min(1).max(300) }),
  'past:view': nothing,
  'past:look': z.strictObject({ revision }),
  'past:go': z.union([z.strictObject({ revision }), z.strictObject({ snapshot: z.string().regex(/^\d{1,9}$/) })]),
  ...terminalValidators,
  ...stageValidators,
  ...inspectorValidators,
  ...challengeValidators,
  ...examValidators,
  ...labValidators,
  ...practiceValidators,
  ...todayValidators,
  'lab:chapters': nothing,
  'lab:open': z.strictObject({ chapter: name }),
  'lab:check': step,
  'lab:hint': step,
  'lab:solution': step,
  'lab:skip': step,
  'lab:resume': step,
  'lab:repair': step,
  'lab:play-again': z.strictObject({ chapter: name, drill: name }),
  'lab:answer': z.strictObject({ chapter: name, step: name, answer: z.union([text, z.array(text).max(50)]) }),
  'lab:quiz': z.strictObject({ chapter: name, index: z.number().int().min(0).max(100), answer: text }),
  'lab:predict': z.strictObject({ chapter: name, id: name, text }),
  'lab:reset': z.strictObject({ chapter: name, step: name.optional() }),
  'app:zoom': z.strictObject({ to: z.enum(['in', 'out', 'reset']) }),
  'clipboard:write': z.strictObject({ text: z.string().max(10_000_000) }),
  'clipboard:write-picture': z.strictObject({ png: picture }),
  'app:print': nothing,
  'app:save-picture': z.strictObject({ file: z.string().min(1).max(4_096), content: picture }),
  'clipboard:read': nothing,
  'shell:openExternal': z.strictObject({ url: z.url({ protocol: /^https?$/ }).max(2_000) }),
};
