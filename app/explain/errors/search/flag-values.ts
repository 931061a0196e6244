import type { Command } from '../command/command.ts';
import { portOf } from '../command/images.ts';
import { targetObject } from '../command/targets.ts';
import { listOf } from '../wording.ts';

/** What a flag or an argument accepts. */
export interface ValueForm {
  /** Completes "--flag takes …". */
  readonly takes: string;
  readonly fits: RegExp;
  readonly choices?: readonly string[];
  /** Other ways to write a value that does not fit. */
  readonly guess?: (value: string, command: Command) => readonly string[];
}

const form = (fits: RegExp, takes: string, guess?: ValueForm['guess']): ValueForm => ({ fits, takes, guess });

function oneOf(words: string, guess?: ValueForm['guess']): ValueForm {
  const choices = words.split(' ');
  return { ...form(new RegExp(`^(${choices.join('|')})$`), listOf(choices, 'or'), guess), choices };
}

const NUMBER_WORDS = 'zero one two three four five six seven eight nine ten'.split(' ');
const inDigits = (value: string): string[] => NUMBER_WORDS.flatMap((word, at) => (word === value ? `${at}` : []));
const COUNT = form(/^\d+$/, 'a whole number, 0 or more', inDigits);
const NUMBER = form(/^-?\d+$/, 'a whole number', inDigits);
const DURATION = form(/^(0|-?([\d.]+(ms|s|m|h))+)$/, 'a duration with a unit, such as 30s or 5m', (value) => [
  `${value}s`,
]);
const PAIR = /^[^=\s]+=/;
const withEquals = (value: string): string[] => [value.replaceAll(/: ?/g, '=')];
const RESOURCES = form(/^([\w./-]+=[^,]+,?)+$/, 'pairs such as cpu=200m,memory=128Mi', withEquals);
const REQUIREMENT = String.raw` *(!?[\w./-]+( *(==?|!=|[<>]) *[\w.-]*)?|[\w./-]+ +(not)?in *\([\w ,.-]*\)) *`;
const FORMATS = 'json yaml kyaml name wide jsonpath custom-columns go-template';

/** By flag, or by subcommand and flag. Only what is certain to be refused is ruled out. */
const FLAG_VALUES: Readonly<Record<string, ValueForm>> = {
  ...{ replicas: COUNT, min: NUMBER, max: NUMBER, tail: NUMBER, revision: COUNT, 'to-revision': COUNT },
  ...{ since: DURATION, timeout: DURATION, duration: DURATION, limits: RESOURCES, requests: RESOURCES },
  port: form(/^\d+(,\d+)*$/, 'a number'),
  'expose port': form(
    /^\d+$/,
    "one number, the Service's port, and --target-port takes the container's",
    (value, command) => value.split(':').filter((port) => port === String(portOf(targetObject(command)))),
  ),
  tcp: form(/^\d+(:[\w-]+)?(,|$)/, 'PORT or PORT:TARGET_PORT, such as 80:8080'),
  selector: form(
    new RegExp(`^${REQUIREMENT}(,${REQUIREMENT})*$`),
    'key=value, with commas between several',
    (value) => [value.replaceAll(/: ?/g, '=').replaceAll(/ *(?:&&?|;| and ) *|(?<=\w) +(?=\w)/gi, ',')],
  ),
  output: {
    ...form(
      /^(json|k?yaml|name|wide|plaintext.*|(jsonpath|custom-columns|(go-)?template).*)$/i,
      'a format such as yaml, json or wide',
    ),
    choices: FORMATS.split(' '),
  },
  'helm output': oneOf('table json yaml'),
  'dry-run': { ...oneOf('client server none', () => ['client']), fits: /^(client|server|none|true|false)$/ },
  restart: oneOf('Always OnFailure Never'),
  'image-pull-policy': oneOf('Always IfNotPresent Never'),
  cascade: { ...oneOf('background foreground orphan'), fits: /^(background|foreground|orphan|true|false)$/ },
  'patch type': oneOf('strategic merge json'),
  'debug profile': oneOf('general baseline restricted netadmin sysadmin legacy'),
  image: form(
    /^[a-z\d][a-z\d._/:-]*?(?<!:)(:\w[\w.-]*)?(@.+)?$/,
    'a lowercase name with an optional tag, such as nginx:1.27',
  ),
  'from-literal': form(/^[^=]+=/, 'key=value as one argument', withEquals),
  'run env': form(PAIR, 'NAME=value', withEquals),
  labels: form(PAIR, 'pairs such as app=web,tier=front', withEquals),
  set: form(/^[^=,]+=/, 'key=value, with no spaces', withEquals),
  serviceaccount: form(/^[^:]+:[^:]+$/, 'NAMESPACE:NAME', (value, { namespace }) => [`${namespace}:${value}`]),
  'wait for': form(/^(create|delete|condition=.+|jsonpath=.+)$/i, 'condition=NAME, delete or jsonpath=…', (value) => [
    `condition=${value.replace(/.*[=:]/, '')}`,
  ]),
  'events for': form(/\//, 'TYPE/NAME, such as deployment/web'),
  'create job from': form(/^(cronjobs?|cj)[./]/, 'cronjob/NAME', (value) => [`cronjob/${value}`]),
  'set env from': form(/\//, 'configmap/NAME or secret/NAME', (value) => [`configmap/${value}`, `secret/${value}`]),
  rule: form(/\/.*=.+:/, 'HOST/PATH=SERVICE:PORT, such as "shop.example/*=web:80"'),
  'since-time': form(/^\d{4}-\d\d-\d\dT/, 'a timestamp such as 2026-01-31T09:00:00Z'),
  overrides: form(/^\s*[{[]/, `JSON, such as '{"spec":{"restartPolicy":"Never"}}'`),
  'set-json': form(/=\s*([{["\d]|true|false|null)|^\{/, `key=JSON, such as 'name="web"'`),
  watch: oneOf('true false'),
};

export function formOfFlag({ tool, verb }: Command, name: string): ValueForm | undefined {
  const key = [`${verb} ${name}`, `${tool} ${name}`, name].find((one) => Object.hasOwn(FLAG_VALUES, one));
  return key ? FLAG_VALUES[key] : undefined;
}

const EFFECTS = ['NoSchedule', 'PreferNoSchedule', 'NoExecute'];
const LABEL = form(/^[\w./-]+(=[\w.-]*|-)$/, 'KEY=VALUE after the object, with no spaces', withEquals);

/** The arguments that follow the object, by subcommand. */
export const TRAILING_VALUES: Readonly<Record<string, ValueForm>> = {
  label: LABEL,
  annotate: { ...LABEL, fits: /^[\w./-]+(=|-$)/ },
  'set env': { ...LABEL, fits: /^[\w.-]+(=|-$)|^-$/ },
  'set image': form(/^[\w*-]+=./, 'CONTAINER=IMAGE after the workload'),
  'port-forward': form(/^(\d*:)?(\d+|[a-z][\w-]*)$/, 'LOCAL:REMOTE after the Pod, such as 8080:80', (value) => [
    value.replace(/\D+/, ':'),
  ]),
  taint: form(
    new RegExp(`:(${EFFECTS.join('|')})$|-$`),
    `key=value:EFFECT, with the effect ${listOf(EFFECTS, 'or')}`,
    (value) => {
      const [pair, typed = 'noschedule'] = value.split(':');
      return EFFECTS.filter((effect) => effect.toLowerCase() === typed.toLowerCase()).map(
        (effect) => `${pair}:${effect}`,
      );
    },
  ),
};

/** The flags that a subcommand cannot do without. Of those with a bar between them, it needs one. */
export const REQUIRED_FLAGS: readonly (readonly [RegExp, string, string])[] = [
  [/^(apply|diff|replace|create)$/, 'filename|kustomize|raw', '-f FILE'],
  [/^(run|create (deployment|cronjob))$/, 'image', '--image=nginx:1.27'],
  [/^debug$/, 'image|copy-to', '--image=busybox:1.36'],
  [/^create job$/, 'image|from', '--image=busybox:1.36'],
  [/^create cronjob$/, 'schedule', '--schedule="*/5 * * * *"'],
  [/^create (cluster)?role$/, 'verb|aggregation-rule', '--verb=get,list'],
  [/^create (cluster)?role$/, 'resource|non-resource-url|aggregation-rule', '--resource=pods'],
  [/^create (cluster)?rolebinding$/, 'clusterrole|role', '--clusterrole=view'],
  [/^create service (clusterip|nodeport|loadbalancer)$/, 'tcp|clusterip', '--tcp=80:8080'],
  [/^create service externalname$/, 'external-name', '--external-name=db.example'],
  [/^create secret tls$/, 'cert', '--cert=tls.crt --key=tls.key'],
  [/^create secret docker-registry$/, 'docker-password|from-file', '--docker-username=NAME --docker-password=SECRET'],
  [/^create ingress$/, 'rule|default-backend', '--rule="shop.example/*=web:80"'],
  [/^create poddisruptionbudget$/, 'min-available|max-unavailable', '--min-available=1'],
  [/^scale$/, 'replicas', '--replicas=3'],
  [/^autoscale$/, 'max', '--max=5'],
  [/^patch$/, 'patch|patch-file', `-p '{"spec":{"replicas":2}}'`],
  [/^set resources$/, 'requests|limits', '--requests=cpu=100m,memory=64Mi'],
  [/^wait$/, 'for', '--for=condition=Ready'],
];
