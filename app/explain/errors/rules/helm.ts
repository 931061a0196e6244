import { replace, type Command } from '../command/command.ts';
import { namesOf, objectsHere } from '../command/targets.ts';
import { lossOf, safeWayOrDeletion } from '../deletions.ts';
import { validName } from '../wording.ts';
import { group, type Advice, type Rules } from './rule.ts';

const MAX_RELEASE_NAME = 53;

/** No command is offered: only the learner knows whose object it should be. */
function foreignObject({ output }: Command, kind: string, name: string): Advice {
  const ownerIn = (key: string) =>
    new RegExp(`release-${key}" must equal ".*?": current value is "(.+?)"`).exec(output)?.[1];
  const [release, namespace] = [ownerIn('name'), ownerIn('namespace')];
  const leaveOut = 'Leave it out of the chart, or have the chart use another name.';
  const risk = `Uninstalling this release would then delete it. ${lossOf(kind)}`;
  if (!release && !namespace)
    return `The ${kind} ${name} already exists and does not belong to this release. ${leaveOut} If this release should manage it, adopt it with --take-ownership. ${risk}`;
  const owner = `${release ? `the release ${release}` : 'a release of the same name'}${namespace ? ` in namespace ${namespace}` : ''}`;
  return `The ${kind} ${name} belongs to ${owner}. ${leaveOut} Use --take-ownership only to take it away from that release. ${risk}`;
}

function templateMistake(output: string): string {
  const [, path, root, next] =
    /at <(\.(Values|Release|Chart|Files|Capabilities|Template)\.(\w+)[\w.]*)>:/.exec(output) ?? [];
  if (path && new RegExp(`evaluate field ${root} |evaluating interface {}\\.${next}$`, 'm').test(output))
    return `uses ${path} where the dot is not the chart's root, as inside range or with. Write $${path}, and pass $ to include`;
  const [, parent, key] = /at <\.Values\.([\w.]+)(\.\w+)>:\s*nil pointer/.exec(output) ?? [];
  if (parent) return `uses .Values.${parent}${key}, but the values have no ${parent}`;
  const hasStrayDash = /parse error at .*: "-[a-z]*"$/m.test(output);
  return hasStrayDash
    ? 'has a misplaced dash. It touches the braces, with a space on its other side: {{- if … -}}'
    : 'cannot be rendered';
}

/** Helm refused. */
export const HELM: Rules = group(
  { program: 'helm', topic: 'helm' },
  {
    'chart-metadata': {
      when: /validation: chart\.metadata\.(\w+) /,
      say: "The field $1 of the chart's Chart.yaml is missing or invalid.",
    },
    'chart-dependency': {
      when: /missing in charts\/ directory: (.+)/,
      say: 'The chart depends on $1, which its folder charts does not have. helm dependency build CHART fetches dependencies.',
    },
    'no-such-template': {
      when: /could not find template (\S+) in chart/,
      say: 'No template $1 was rendered. --show-only takes a path within the chart, such as templates/service.yaml.',
    },
    'repository-url': {
      when: /could not find protocol handler for/,
      say: 'The address of a chart repository is a URL that starts with https:// or http://.',
    },
    'no-such-repository': {
      when: /repo \S+ not found|no repo named ".+" found|no repositories (?:found|configured)/,
      say: 'Helm does not know that repository. Add it first: helm repo add NAME URL',
    },
    'no-such-revision': {
      when: /release has no \d+ version|release: not found/,
      say: (command) =>
        namesOf(objectsHere(command, 'release')).includes(command.args[0]?.text ?? '') && {
          explanation: `The release ${command.args[0]!.text} has no such revision.`,
          fix: `helm history ${command.args[0]!.raw}${command.namespaceFlag()}`,
        },
    },
    'long-release-name': {
      when: /invalid release name/,
      say(command) {
        const word = command.args.find(({ text }) => text.length > MAX_RELEASE_NAME && !text.includes('/'));
        const explanation = `A release name may have at most ${MAX_RELEASE_NAME} characters, and this one has ${word?.text.length}.`;
        return (
          word && { explanation, fix: command.edited(replace(word, validName(word.text.slice(0, MAX_RELEASE_NAME)))) }
        );
      },
    },
    'release-pending': {
      when: /another operation \(install\/upgrade\/rollback\) is in progress/,
      say: (command) => ({
        explanation: safeWayOrDeletion(
          'The release is pending: another helm command is still running, or was interrupted. If none runs and an earlier revision was deployed, return to it with helm rollback.',
          'release',
          'once no helm command runs, uninstall the release and install it again',
        ),
        fix: command.args[0] && `helm history ${command.args[0].raw}${command.namespaceFlag()}`,
      }),
    },
    'template-error': {
      when: /[\w.-]+\/(templates\/[\w./-]+):(\d+)/,
      say({ output, args, around: { files } }, template, line) {
        const file = `${args.at(-1)?.text}/${template}`;
        return {
          explanation: `Line ${line} of ${template} ${templateMistake(output)}.`,
          location: files.exists(file) ? { file: files.absolute(file), line: Number(line) } : undefined,
        };
      },
    },
    'template-yaml': {
      when: /YAML parse error on (\S+):/,
      say: '$1 renders to invalid YAML. The line number counts the rendered text, which helm template --debug shows.',
    },
    'unquoted-value': {
      when: /typed patch object .*: \.(\S+): expected string, got &value\.valueUnstructured\{Value:(?:-?\d|true|false)/,
      say: '$1 must be a string, but the rendered YAML has a number or a boolean there. Quote it in the template, as in {{ .Values.name | quote }}.',
    },
    'foreign-object': {
      when: /(\w+) "(.+?)" in namespace ".*?" exists and cannot be imported/,
      topic: 'helm-ownership',
      say: foreignObject,
    },
  },
);
