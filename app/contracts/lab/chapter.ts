import * as z from 'zod';
import { NODE_PLACE } from '../explain/inside-node.ts';
import { POD_PLACE } from '../explain/pod-settings.ts';
import { SCENARIO_IDS } from '../explain/rehearsal.ts';
import { VISITOR_RATE } from '../explain/traffic.ts';
import { CONTROL_GROUPS } from './controls.ts';
import { heldTopic, removedField } from './removed.ts';
import { taskCheckSpecs } from './task-checks.ts';
import {
  COMPONENT_NAMES,
  DETAIL_NAMES,
  INSIDE_COMPONENTS,
  LAYER_NAMES,
  MAP_SIDES,
  POINT_KINDS,
  STEP_REPLAYS,
  STEP_VIEWS,
  TRACKS,
} from './view.ts';
import { MAX_CONTROL_PLANES, MAX_ZONES, PLAYGROUND_ADDONS } from '../ipc/workspaces.ts';

/** The front matter of a chapter, version `lab/v1alpha1` (see docs/contributing/writing-chapters.md). */
export const id = z.string().regex(/^[a-z0-9][a-z0-9-]{0,62}$/, 'lower-case letters, digits and dashes');
export const duration = z.string().regex(/^\d+(ms|s|m)$/, 'a number with ms, s or m');

export const relativePath = z
  .string()
  .refine((file) => !/^[/\\]|:/.test(file) && !file.split(/[/\\]/).includes('..'), 'must be a path inside the folder');
/** A shell command for a simulated node. It never runs on the host or on a real node. */
const nodeCommand = z.strictObject({ node: z.string(), run: z.string() });
/** What is shown when a command fails: in a task a phrase, and anywhere the output of a second command. */
const commandFinding = { expected: z.string().optional(), found: z.string().optional() };
/** The programs of a node that read their files only when they start. */
const nodeProgram = z.enum(['kubelet', 'runtime']);
/** YAML reads an unquoted 3 as a number. */
const answers = z.array(z.union([z.string(), z.number().transform(String)]));

/** Any object of which a part is named; `kind` says where to look. */
export const partialObject = z.looseObject({
  apiVersion: z.string().optional(),
  kind: z.string(),
  metadata: z.looseObject({ name: z.string().optional(), namespace: z.string().optional() }).optional(),
});

const tracePattern = z.strictObject({
  kind: z.enum(['request', 'response', 'store', 'watch', 'call', 'cri', 'decision', 'container', 'network']).optional(),
  /** Regular expressions over the whole text. */
  from: z.string().optional(),
  to: z.string().optional(),
  label: z.string().optional(),
  /** A component that was stopped when the message was sent. */
  whileStopped: z.string().optional(),
});

/** A container, by default the first, of one Pod or of a workload's Pods. */
const containerTarget = {
  namespace: z.string(),
  pod: z.string().optional(),
  deployment: z.string().optional(),
  job: z.string().optional(),
  container: z.string().optional(),
};
const hasOneTarget = (spec: object): boolean => ['pod', 'deployment', 'job'].filter((key) => key in spec).length === 1;
const ONE_TARGET = 'needs exactly one of pod, deployment, job';

/** A file or folder of the learner's with manifests. */
const manifestSource = {
  path: relativePath.transform((folder) => folder.replace(/^\.\/(?=.)|\/+$/g, '')),
  /** Where the objects are, and where a manifest without a namespace goes. */
  namespace: z.string().default('default'),
};

/** What each kind of check is told. One of these keys makes the check. */
export const checkSpecs = {
  ...taskCheckSpecs,
  /** A partial object that must be contained in one found in the cluster. */
  assert: partialObject,
  /** No object found contains this one. */
  absent: partialObject,
  count: z.strictObject({
    of: partialObject,
    is: z.number().int().optional(),
    atLeast: z.number().int().optional(),
    atMost: z.number().int().optional(),
  }),
  /** An expression over listed objects, by their plural names: `pods.all(p, …)`. */
  cel: z.string(),
  /** A request from inside the cluster, and what must come back. In `url`, `{{…}}` is a CEL expression over listed objects; `node: internet` asks from outside, `pod: namespace/name` from inside a Pod, with its own resolver. */
  http: z.strictObject({
    url: z.string(),
    /** The Host header, for an Ingress or a Gateway. */
    host: z.string().optional(),
    node: z.string().optional(),
    pod: z.string().optional(),
    code: z.number().int().optional(),
    body: z.string().optional(),
    /** The body must differ from that of the first matching response. */
    changes: z.boolean().optional(),
    /** So many requests in a row must pass, because one request reaches only one of a Service's Pods. */
    times: z.int().min(2).max(30).optional(),
    fails: z.boolean().optional(),
    /** With `fails`: text that the error must contain, to tell a dropped connection from a failed lookup. */
    error: z.string().optional(),
  }),
  /**
   * After the step's other checks passed, the learner has sent a request to one of these hosts, or has read a resource
   * such as `pods` from the API server. `from` names a node, and `code` is the status that the request must have got.
   */
  requested: z
    .strictObject({
      to: z.array(z.string()).min(1).optional(),
      from: z.string().optional(),
      code: z.number().int().optional(),
      reads: z.array(z.string()).min(1).optional(),
    })
    .refine(({ to, reads }) => to ?? reads, 'needs to or reads'),
  /** The running program has loaded this value from its configuration, as a node's Set-up shows it. */
  loaded: z.strictObject({ node: z.string(), by: nodeProgram, setting: z.string(), is: z.string() }),
  /** A part with a power switch runs or does not: for what the API cannot show, above all its own absence. */
  component: z.strictObject({ id: z.string(), running: z.boolean() }),
  /** What is true of a node's machine, or of all in `zone/NAME`. `cutOff`: from the control plane. */
  machine: z
    .strictObject({ name: z.string(), power: z.enum(['on', 'off']).optional(), cutOff: z.boolean().optional() })
    .refine(({ power, cutOff }) => power !== undefined || cutOff !== undefined, 'needs power or cutOff'),
  /** A folder of the newest commit on `main` is built as Flux builds it. CEL sees its `documents` and the `commit`. */
  pushed: z.strictObject({ repository: z.string(), path: relativePath, cel: z.string() }),
  /** These objects are the same in the cluster as in the manifests of a folder of the learner's. */
  manifests: z.strictObject({
    ...manifestSource,
    objects: z.array(z.string().regex(/^[A-Z]\w+\/(\*|[^\s/*]+)$/, 'needs the form KIND/NAME or KIND/*')).min(1),
    /** Only differences in or below fields of these names count. */
    fields: z.array(z.string()).min(1).optional(),
  }),
  /** These checks of earlier steps still hold, as far as the learner did those steps. */
  keeps: z
    .array(z.string().regex(/^[a-z0-9-]+(\/[a-z0-9-]+){1,2}$/, 'needs the form STEP/CHECK or CHAPTER/STEP/CHECK'))
    .min(1),
  /** The learner's Helm chart is rendered with each set of values. CEL sees all `renders`, and the first as `documents`. */
  chart: z.strictObject({
    path: relativePath,
    values: z.array(z.record(z.string(), z.unknown())).min(1).max(4),
    cel: z.string(),
  }),
  /** A scenario of `lab rehearse` ends with this verdict. */
  rehearsal: z.strictObject({
    target: z.string(),
    scenario: z.enum(SCENARIO_IDS),
    /** `either`: anything but `unknown`. */
    verdict: z.enum(['survived', 'failed', 'either']).default('survived'),
    rate: z.int().min(1).max(VISITOR_RATE.most).optional(),
    /** CEL. The scenario takes seconds, and is not played while this is false. */
    when: z.string().optional(),
    /** Nothing is played: the learner's own latest result for the target's path counts, whatever its host. */
    byLearner: z.boolean().optional(),
  }),
  /** On a copy of the cluster, a container is restarted when this process in it hangs, and only then. */
  hang: z.strictObject({ namespace: z.string(), deployment: z.string(), process: z.string() }),
  /** Somebody may do something, or may not, whatever rules say so. */
  access: z.strictObject({
    user: z.string(),
    groups: z.array(z.string()).optional(),
    verb: z.string(),
    group: z.string().optional(),
    resource: z.string(),
    subresource: z.string().optional(),
    /** Of one object, so that a Role with `resourceNames` counts. */
    name: z.string().optional(),
    namespace: z.string().optional(),
    allowed: z.boolean(),
  }),
  /** Admission accepts or refuses a Pod with this `spec`, or a new Pod of the `deployment`. */
  admission: z
    .strictObject({
      namespace: z.string(),
      spec: z.record(z.string(), z.unknown()).optional(),
      deployment: z.string().optional(),
      allowed: z.boolean(),
      /** Further examples, each with what differs from the first. */
      also: z
        .array(z.strictObject({ namespace: z.string(), spec: z.record(z.string(), z.unknown()) }).partial())
        .optional(),
      /** Text that the refusal must contain. */
      error: z.string().optional(),
    })
    .refine(({ spec, deployment }) => !spec !== !deployment, 'needs either spec or deployment'),
  /** Least privilege: in the namespace, the user may do nothing beyond `atMost` and what every user may. */
  permissions: z.strictObject({
    user: z.string(),
    groups: z.array(z.string()).optional(),
    namespace: z.string(),
    /** Judges every namespace but that one. */
    elsewhere: z.literal(true).optional(),
    atMost: z.array(z.strictObject({ verbs: z.array(z.string()), resources: z.array(z.string()) })),
  }),
  /**
   * The command exits with 0: for files and services that the API does not show.
   * With `loadedBy`, that program must also run with what its files say now.
   */
  onNode: nodeCommand.extend({ ...commandFinding, loadedBy: nodeProgram.optional() }),
  /** The command exits with 0 in each of the Pods. */
  inPod: z.strictObject({ ...containerTarget, ...commandFinding, run: z.string() }).refine(hasOneTarget, ONE_TARGET),
  /** The log of one of the Pods contains the text. With `grows`, it keeps getting such lines. */
  logs: z
    .strictObject({
      ...containerTarget,
      contains: z.string(),
      grows: z.boolean().optional(),
      /** The latest such lines are consecutive lines of this file in the same Pod. */
      copies: z.strictObject({ container: z.string(), path: z.string() }).optional(),
    })
    .refine(hasOneTarget, ONE_TARGET),
  /** A property that must hold during a span of time. */
  over: z.strictObject({ duration, cel: z.string() }),
  /** Messages between components, each caused by the one before. */
  trace: z.array(tracePattern).min(1),
  answer: z
    .strictObject({
      question: z.string(),
      kind: z.enum(['text', 'choice', 'order']).default('text'),
      /** How a typed answer is read. Inferred from the right answer when absent. */
      type: z.enum(['number', 'duration', 'name', 'path', 'text']).optional(),
      /** The answer can be pointed at in the diagram, which gives its name. */
      point: z.enum(POINT_KINDS).optional(),
      /** Right answers. For `order`: the right order. */
      correct: answers.optional(),
      /** Plausible wrong answers, each with the feedback it gets. An answer that also names one of them is wrong. */
      wrong: z.record(z.string(), z.string()).optional(),
      /** Feedback for a wrong answer that gets no more exact remark. */
      otherwise: z.string().optional(),
      /** Shown once the answer is right. */
      why: z.string().optional(),
      /** An expression whose value (or one of whose values) is right: the cluster itself knows the answer. */
      correctCel: z.string().optional(),
      options: z.array(z.string()).optional(),
      /** For `choice`: the options are not shuffled. */
      keepsOrder: z.boolean().optional(),
      /** For `order`: a caption for each position, which makes it a matching question. */
      labels: z.array(z.string()).optional(),
    })
    .refine(({ kind, labels, correct }) => !labels || (kind === 'order' && labels.length === correct?.length), {
      path: ['labels'],
      message: 'needs kind: order, and one label for each item of correct',
    }),
} as const;
export type CheckSpecs = { [K in keyof typeof checkSpecs]: z.infer<(typeof checkSpecs)[K]> };
export type CheckKind = keyof CheckSpecs;

export const check = z
  .strictObject({
    id,
    /** What the learner sees in the list of checks: the goal, without giving the solution away. */
    name: z.string().optional(),
    /** edge: it happened once; level: it is true now; always: it was never false during the step. */
    mode: z.enum(['edge', 'level', 'always']).default('level'),
    /** How long a real cluster may take for it, when that is minutes: the proofs wait so long. */
    within: duration.optional(),
    /** True on a fresh cluster already, and meant so. */
    given: z.boolean().default(false),
    /** A CEL expression that must be true as well. */
    requires: z.string().optional(),
    /** The symptom whenever it fails, with no cause and no remedy. It is told where the check's type has no detail to tell. */
    seen: z.string().optional(),
    /** The tip: what is required, or where to look. Of a constraint: what has happened. */
    failure_message: z.string().optional(),
    /** Replaces these fields where a later step `keeps` the check, if less than all of it has to last. */
    keptAs: z
      .strictObject({
        name: z.string().exactOptional(),
        cel: z.string().exactOptional(),
        failure_message: z.string().exactOptional(),
      })
      .optional(),
    /** Findings with a condition: an expression, a command that succeeds on a simulated node, or both. */
    hints_when: z
      .array(
        z
          .strictObject({ cel: z.string().optional(), onNode: nodeCommand.optional(), say: z.string() })
          .refine(({ cel, onNode }) => cel ?? onNode, 'needs cel or onNode'),
      )
      .default([]),
    ...(Object.fromEntries(Object.entries(checkSpecs).map(([key, schema]) => [key, schema.optional()])) as {
      [K in CheckKind]: z.ZodOptional<(typeof checkSpecs)[K]>;
    }),
  })
  .refine(
    (value) => Object.keys(checkSpecs).filter((key) => value[key as CheckKind] !== undefined).length === 1,
    `needs exactly one of ${Object.keys(checkSpecs).join(', ')}`,
  )
  .refine(({ cel, keptAs }) => !keptAs?.cel || cel !== undefined, 'keptAs can replace only a cel that the check has');
export type Check = z.infer<typeof check>;

/** The wires between two nodes (any, when left out), one way. */
const linkFault = z.strictObject({
  from: z.string().optional(),
  to: z.string().optional(),
  latencyMs: z.number().positive().optional(),
  lossPercent: z.number().min(1).max(100).optional(),
});
export const action = z
  .strictObject({
    'component.stop': z.string().optional(),
    /** With it: no folder beside the manifests shows that a switch did it. */
    secretly: z.literal(true).optional(),
    'network.fault': linkFault.optional(),
    /** A node or `zone/NAME`, and what it is cut off from; by default everything else. */
    'network.cut': z.array(z.string()).min(1).max(2).optional(),
    /** The cuts of a node or zone, or all cuts and faults. */
    'network.heal': z.union([z.literal(true), z.string()]).optional(),
    'node.stop': z.string().optional(),
    'node.start': z.string().optional(),
    'component.start': z.string().optional(),
    'clock.pause': z.literal(true).optional(),
    'clock.resume': z.literal(true).optional(),
    'clock.speed': z.number().positive().max(1_000).optional(),
    /** Passes over a time in which the cluster is at rest, without simulating each heartbeat. */
    'clock.jump': duration.optional(),
    /** Waits until every Pod has started or is stuck. */
    settle: z.literal(true).optional(),
    /** Lets the cluster's time pass. */
    wait: duration.optional(),
    /** Lets it pass until this CEL expression is true, for two minutes at most. */
    waitUntil: z.string().optional(),
    /** Saves the state that the checks `unchanged`, `intact`, `secure` and `rbac` compare with. */
    'state.record': z.literal(true).optional(),
    'node.run': nodeCommand.optional(),
    /** Creates a repository of this name, and makes the learner's folder its working copy. */
    'git.create': z.string().optional(),
    /** Merged into the object that it names. */ patch: partialObject.optional(),
    /** A file of manifests. */ apply: relativePath.optional(),
    /** The objects of such a file. */ delete: relativePath.optional(),
    /** With either: values of `${NAMES}` in the file, before the chapter's own. */ with: z
      .record(z.string(), z.string())
      .optional(),
  })
  .refine(
    (value) => Object.keys(value).filter((key) => key !== 'with' && key !== 'secretly').length === 1,
    'needs exactly one action',
  );
export type Action = z.infer<typeof action>;

/** One, or several in turn. A list may hold a list, so that faults can share a beginning through a YAML anchor. */
const actions = z.preprocess(
  (written) => (Array.isArray(written) ? (written.flat() as unknown) : written),
  z.union([z.array(action).min(1), action.transform((one) => [one])]),
);

const fault = z.strictObject({
  id,
  inject: actions,
  /** One check: how the fault shows. */ symptom: z
    .strictObject({
      assert: partialObject.optional(),
      cel: z.string().optional(),
      component: checkSpecs.component.optional(),
      machine: checkSpecs.machine.optional(),
      http: checkSpecs.http.optional(),
      onNode: nodeCommand.optional(),
    })
    .optional(),
  revert: actions,
  /** Repairing it is the task: once the step is done, the revert leaves all objects and nodes alone. */
  repairedByLearner: z.boolean().default(false),
  /** It explains the step's result, so it stays until the reader arrives at the next step. */
  lingers: z.boolean().optional(),
});
export type Fault = z.infer<typeof fault>;

/** A command, or something that a learner does in the editor, in a node's shell or by waiting. */
export const solutionLine = z.union([
  z.string(),
  z.strictObject({ write: relativePath, content: z.string() }),
  z.strictObject({ edit: relativePath, replace: z.string().min(1), with: z.string() }),
  z.strictObject({ wait: duration }),
  nodeCommand,
]);
export type SolutionLine = z.infer<typeof solutionLine>;

export const route = z.strictObject({ what: z.string(), solve: z.array(solutionLine) });

const stepRoute = route.extend({
  /** On a real cluster, the proofs play this afterwards. It undoes what Reset step leaves: files on nodes and in volumes. */
  cleanUp: z.array(solutionLine).optional(),
});

/** What steps and the incidents of a drill share. */
const grading = {
  checks: z.array(check).min(1),
  /** Rules that the task states. They hold at the start; breaking one blocks the step and shows its message at once. */
  constraints: z
    .array(
      check.refine(
        (one) => one.name && (Boolean(one.failure_message) || one.http),
        'a constraint needs name and failure_message',
      ),
    )
    .default([]),
  /** CEL expressions, evaluated when the step opens. Checks read the values as `captured.NAME`. */
  capture: z.record(z.string(), z.string()).default({}),
  /** What the button Repair it does. It appears once the questions are answered, and reverts the faults. */
  repair: z.string().min(1).optional(),
  /** Other right solutions. The proofs play them. */
  alternatives: z.array(stepRoute).default([]),
  /** Shortcuts and mistakes. `fails` is the id of the check or constraint that must catch it. */
  wrong: z.array(stepRoute.extend({ fails: id.optional() })).default([]),
};

/** A URL or `service/NAME`, alone or with where visitors start. `false` stops them. */
const visitors = z.union([
  z.literal(false),
  z.string().min(1),
  z.strictObject({ to: z.string().min(1), from: z.string().min(1).optional() }),
]);

export const stepFocus = z.strictObject({
  /** What the step opens with Look inside: a component, a part of a node, or a Pod by its name or the start of its name. */
  inside: z
    .string()
    .refine(
      (target) =>
        POD_PLACE.test(target) || NODE_PLACE.test(target) || INSIDE_COMPONENTS.some((name) => name === target),
      `Pod/NAME, Pod/NAME/settings, Node/NAME/PART (pods, setup or network) or one of ${INSIDE_COMPONENTS.join(', ')}`,
    )
    .optional(),
  /** What the picture frames: components (`kubelet`), kinds (`Service`) or objects (`Deployment/web`). */
  subject: z.array(z.string().regex(/^[^\s/]+(\/[^\s/]+)?$/, 'a component, a kind or KIND/NAME')).optional(),
  /** What the map draws in this step, besides its usual picture. */
  details: z.array(z.enum(DETAIL_NAMES)).optional(),
});

const step = z.strictObject({
  id,
  needs: z.array(id).default([]),
  title: z.string().optional(),
  /** Shown when the step becomes the current one. */
  view: z.enum(STEP_VIEWS).optional(),
  lead: removedField('Delete it. With view: editor, a step offers the editor.'),
  /** What of a command's journey the step is about. */
  replay: z.enum(STEP_REPLAYS).optional(),
  layer: removedField('Use overlays: [NAME], or overlays: [] in place of layer: components.'),
  /** The overlays of the map that the step is about. */
  overlays: z.array(z.enum(LAYER_NAMES)).optional(),
  ...stepFocus.shape,
  /** What the map keeps to itself until the question is answered. */
  holdsBack: z.array(heldTopic).optional(),
  /** One sentence: why the map may show the answer while the question is open. */
  whyAnswerShows: z.string().min(1).optional(),
  /** Shown once the step is done, because it would give the answer away. */
  afterwards: stepFocus.optional(),
  /** Added to the diagram from this step on. A chapter that never names any shows all. */
  components: z.array(z.enum(COMPONENT_NAMES)).optional(),
  /** Of the controls that the chapter hides, those shown from this step on. */
  reveals: z.array(z.enum(CONTROL_GROUPS)).optional(),
  /** Where visitors go, from this step on. */
  visitors: visitors.optional(),
  /** It came after the chapter was published, so learners who were past it need not do it. */
  added: z.boolean().optional(),
  /** It completes by waiting alone, and is meant to. */
  passive: z.boolean().optional(),
  /** Its task ends with a request that its checks do not wait for. The map waits for it. */
  endsWithRequest: z.boolean().optional(),
  /** One sentence. Any other cluster shows it in place of the step. */
  whySimulatorOnly: z.string().optional(),
  /** The same for a context, which may be built in any way, and whose nodes Orrery cannot reach. */
  whyNotOnContext: z.string().optional(),
  /** The file or folder that the step asks to apply, if its solution does not show that. */
  applies: z.strictObject(manifestSource).optional(),
  /** Run once, when the reader reaches the step. */
  setup: actions.optional(),
  faults: z.array(id).default([]),
  ...grading,
  hints: z.array(z.string()).default([]),
  /** Typed one after the other; `answer:` lines of a step with a question stand in `correct`. */
  solve: z.array(solutionLine).default([]),
});
export type Step = z.infer<typeof step>;

/** A fault that a drill may draw, and the step in which it is mended. */
const call = fault.extend({
  /** Under what it is scored. */
  domain: z.string(),
  /** What is at fault, such as a component. A draw has no two incidents about the same thing. */
  about: z.string().min(1).optional(),
  /** What it was, in a few words. Only the result shows it. */
  title: z.string().optional(),
  /** Links that the result offers if it did not score. */
  reread: z.string().optional(),
  /** What somebody tells whoever is on call: what they see, not what it is. */
  report: z.string(),
  /** Where visitors go during the incident. Default: there are none. */
  visitors: visitors.optional(),
  /** What the map frames when it opens. */
  subject: stepFocus.shape.subject,
  /** One sentence. No other cluster draws this incident. */
  whySimulatorOnly: z.string().optional(),
  ...grading,
  /** Where to look, and then the command. Opening one costs the score. */
  hints: z.array(z.string()).default([]),
  solve: z.array(solutionLine).min(1),
  /** What it was: told when the call is closed, or its question is answered. */
  cause: z.string(),
});
export type Call = z.infer<typeof call>;

/** So many faults out of a pool, one after the other; others each time. */
const drill = z
  .strictObject({
    id,
    take: z.number().int().positive(),
    needs: z.array(id).default([]),
    /** How to go about it. It follows the report of the incident that is drawn first. */
    guide: z.string().optional(),
    /** The first incident is one of these. */
    first: z.array(id).min(1).optional(),
    /** Every draw has at least one of these. */
    oneOf: z.array(id).min(1).optional(),
    pool: z.array(call).min(1),
  })
  .refine(({ take, pool }) => take <= pool.length, 'takes more than its pool has')
  .refine(
    ({ first = [], oneOf = [], pool }) => [...first, ...oneOf].every((name) => pool.some((one) => one.id === name)),
    'first and oneOf can name only incidents of its pool',
  );
export type Drill = z.infer<typeof drill>;

export const chapterSchema = z.strictObject({
  apiVersion: z.literal('lab/v1alpha1'),
  kind: z.literal('Chapter'),
  id,
  title: z.string(),
  track: z.enum(TRACKS.map((track) => track.id)).optional(),
  /** One sentence, for the list of chapters. */
  summary: z.string().optional(),
  /** Each completes "You will be able to". */
  objectives: z.array(z.string()).default([]),
  minutes: z.number().int().positive(),
  difficulty: z.enum(['beginner', 'intermediate', 'advanced']),
  domains: z.array(z.string()).default([]),
  needs: z.array(id).default([]),
  /** The chapter whose files the learner keeps working on: the folders that `files/example` has. */
  continues: id.optional(),
  /** The published chapter that this one was part of, and what moved here. The learner's work follows. */
  splitFrom: z
    .strictObject({
      chapter: id,
      steps: z.array(id).min(1),
      predictions: z.array(id).default([]),
      /** The places, from 1, that this chapter's first questions had in that chapter's quiz. */
      quiz: z.array(z.int().positive()).default([]),
    })
    .optional(),
  /** Controls that have not been taught when the chapter begins. */
  hides: z.array(z.enum(CONTROL_GROUPS)).optional(),
  /** The side of the map that gets the room. Default: the workers. */
  enlarges: z.enum(MAP_SIDES).optional(),
  /** The learner switches the components on and off, so the map draws one that is off in grey, with its switch. */
  switches: z.boolean().optional(),
  /** Lists show it after this chapter, whatever its number. */
  listedAfter: id.optional(),
  backends: z.array(z.enum(['sim', 'kind', 'context'])).default(['sim']),
  /** It also opens on a context with few rights, where a note replaces each step that needs more. */
  opensReadOnly: z.boolean().optional(),
  /** One sentence, shown on any other cluster. */
  whySimulatorOnly: z.string().optional(),
  /** `etcdMembers`: the simulated cluster gets so many, each beyond the first on a machine of its own. */
  cluster: z
    .strictObject({
      workers: z.number().int().optional(),
      controlPlanes: z.number().int().min(1).max(MAX_CONTROL_PLANES).optional(),
      zones: z.number().int().min(1).max(MAX_ZONES).optional(),
      etcdMembers: z.number().int().min(1).max(5).optional(),
      /** Those that the simulated cluster gets. Default: all. */
      addons: z.array(z.enum([...PLAYGROUND_ADDONS, 'flux'])).optional(),
      images: z.array(z.string()).default([]),
    })
    .refine(
      ({ controlPlanes = 1, etcdMembers = 1 }) => controlPlanes === 1 || etcdMembers === 1,
      'Set controlPlanes or etcdMembers, not both: each control plane node has its own etcd member.',
    )
    .default({ images: [] }),
  vars: z
    .record(z.string().regex(/^[A-Z][A-Z0-9_]*$/), z.strictObject({ pick: z.array(z.string()).min(1) }))
    .default({}),
  setup: z.array(action).default([]),
  faults: z.array(fault).default([]),
  steps: z.array(step).min(1),
  /** Ids that saved progress and grading cases may still name. */
  removedSteps: z.array(id).optional(),
  drills: z.array(drill).default([]),
  quiz: z
    .array(
      z.strictObject({
        question: z.string(),
        /** The skill that an answer counts for in Today. Without one, it counts for none. */
        skill: id.optional(),
        answer: z.string(),
        /** Earlier wordings of the answer, which saved progress may hold. */
        formerly: z.array(z.string()).optional(),
        /** Why the answer is right. */
        why: z.string().optional(),
        distractors: z.array(z.union([z.string(), z.strictObject({ text: z.string(), why: z.string() })])).min(1),
        hints: z.array(z.string()).default([]),
      }),
    )
    .default([]),
});
export type Chapter = z.infer<typeof chapterSchema>;
