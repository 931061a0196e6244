import { shellWord } from '../../../contracts/explain/kubectl.ts';
import { insertBefore, replace, type Failure, type Rule } from '../failure.ts';
import { closest } from '../../../base/text/similar.ts';
import { didYouMean, listOf, validName } from '../wording.ts';

const MAX_RELEASE_NAME = 53;

function validReleaseName(name: string): string {
  const parts = name.slice(0, MAX_RELEASE_NAME).split('.').map(validName);
  return parts.filter((part) => part !== '').join('.');
}

/** Helm keeps each revision of a release in a Secret. */
function revisions({ around }: Failure): { name: string; namespace: string; version: string }[] {
  return around.objects
    .list('Secret')
    .flatMap(({ metadata: { labels = {}, namespace = '' } }) =>
      labels['owner'] === 'helm' ? [{ name: labels['name'] ?? '', namespace, version: labels['version'] ?? '' }] : [],
    );
}

function chartsHere({ around: { files } }: Failure): string[] {
  if (files.exists('Chart.yaml')) return ['.'];
  return files.list('.').flatMap((name) => (files.exists(`${name}/Chart.yaml`) ? [`./${name}`] : []));
}

const isChart = ({ around }: Failure, name: string): boolean => around.files.exists(`${name}/Chart.yaml`);

const rules: Rule[] = [
  {
    when: /validation: chart\.metadata\.(\w+) (is required|.*is invalid)/,
    explain: (_, field, problem) => ({
      explanation: `The chart's Chart.yaml ${problem === 'is required' ? 'lacks the field' : 'has an invalid'} ${field}.`,
    }),
  },
  {
    when: /missing in charts\/ directory: (.+)/,
    explain: (_, names) => ({
      explanation: `The chart depends on ${names}, which its folder charts does not have. helm dependency build CHART fetches dependencies.`,
    }),
  },
  {
    when: /could not find template (\S+) in chart/,
    explain: (_, name) => ({
      explanation: `No template ${name} was rendered. --show-only takes a path within the chart, such as templates/service.yaml.`,
    }),
  },
  {
    when: /could not find protocol handler for/,
    explain: () => ({
      explanation: 'The address of a chart repository is a URL that starts with https:// or http://.',
    }),
  },
  {
    when: /must either provide a name or specify --generate-name|"helm (?:upgrade|install)" requires/,
    explain(failure) {
      const [only] = failure.call.args;
      const charts = chartsHere(failure);
      const explanation = `${failure.commandName} takes two arguments: a name for the release, then the chart.`;
      if (!only) return { explanation };
      const isChartGiven = only.text.includes('/') || isChart(failure, only.text);
      if (isChartGiven && failure.call.command === 'install')
        return { explanation, fix: failure.edited(insertBefore(only, 'my-release')) };
      const chart = !isChartGiven && charts.length === 1 ? charts[0] : undefined;
      return { explanation, fix: chart && failure.edited(replace(only, `${only.raw} ${shellWord(chart)}`)) };
    },
  },
  {
    when: /path "(.+)" not found|repo_name\/path_to_chart, got: (.+)|Chart\.yaml file is missing|unable to detect chart|but expected a gzipped archive/,
    explain(failure, ...groups) {
      const { args } = failure.call;
      const [first, second] = args;
      if (first && second && isChart(failure, first.text))
        return {
          explanation: 'The name of the release comes first, then the chart.',
          fix: failure.edited(replace(first, second.raw), replace(second, first.raw)),
        };
      const word = args.find(({ text }) => text === groups.join('')) ?? args.at(-1);
      if (word?.text.endsWith('/Chart.yaml'))
        return {
          explanation: 'Name the folder of the chart, not its Chart.yaml.',
          fix: failure.edited(replace(word, word.raw.replace('/Chart.yaml', ''))),
        };
      if (!word) return undefined;
      const charts = chartsHere(failure);
      const meant = charts.length === 1 ? charts[0] : closest(`./${word.text.replace(/^\.\//, '')}`, charts);
      return {
        explanation: `${word.text} is not a chart. Name a folder that has a Chart.yaml, or REPO/CHART.${didYouMean(meant)}`,
        fix: meant && failure.edited(replace(word, shellWord(meant))),
      };
    },
  },
  {
    when: /repo (\S+) not found|no repo named "(.+)" found|no repositories (?:found|configured|to show)/,
    explain: (_, ...groups) => ({
      explanation: `Helm has no repository ${groups.join('') || 'yet'}. Add it first: helm repo add ${groups.join('') || 'NAME'} URL`,
    }),
  },
  {
    when: /cannot re-?use a name that is still in use/,
    explain: (failure) => ({
      explanation: `The release ${failure.call.args[0]?.text ?? ''} already exists. Upgrade it, uninstall it, or choose another name.`,
      fix: failure.edited(replace(failure.call.commandWords[0] ?? failure.program, 'upgrade')),
    }),
  },
  {
    when: /invalid release name|[Rr]elease name is invalid/,
    explain(failure) {
      const [name] = failure.call.args;
      if (!name) return undefined;
      const [, second] = failure.call.args;
      if (second && isChart(failure, name.text))
        return {
          explanation: 'The name of the release comes first, then the chart.',
          fix: failure.edited(replace(name, second.raw), replace(second, name.raw)),
        };
      if (name.text.includes('/'))
        return { explanation: `${failure.commandName} takes the name of a release, not a chart.`, fix: 'helm list' };
      const valid = validReleaseName(name.text);
      return {
        explanation:
          name.text.length > MAX_RELEASE_NAME
            ? `A release name may have at most ${MAX_RELEASE_NAME} characters, and this one has ${name.text.length}.`
            : 'A release name may contain only lowercase letters and digits, with dashes or single dots between them.',
        fix: valid === '' ? undefined : failure.edited(replace(name, valid)),
      };
    },
  },
  {
    when: /namespaces "(.+)" not found/,
    explain(failure, name) {
      const meant = closest(
        name,
        failure.around.objects.list('Namespace').map(({ metadata }) => metadata.name),
      );
      return {
        explanation: `There is no namespace ${name}.${didYouMean(meant) || ' Helm creates it with --create-namespace.'}`,
        fix: failure.edited(meant ? failure.useNamespace(meant) : failure.append('--create-namespace')),
      };
    },
  },
  {
    when: /has no deployed releases|release: not found/,
    explain(failure) {
      const [word] = failure.call.args;
      if (!word) return undefined;
      const all = revisions(failure);
      const here = all.filter(({ namespace }) => namespace === failure.namespace).map(({ name }) => name);
      if (here.includes(word.text))
        return {
          explanation: `The release ${word.text} has no such revision.`,
          fix: `helm history ${word.raw}${failure.namespaceFlag()}`,
        };
      const elsewhere = all.find(({ name }) => name === word.text);
      if (elsewhere)
        return {
          explanation: `The release ${word.text} is in namespace ${elsewhere.namespace}.`,
          fix: failure.edited(failure.useNamespace(elsewhere.namespace)),
        };
      const meant = closest(word.text, here);
      const said = `There is no release ${word.text} in namespace ${failure.namespace}.`;
      if (meant) return { explanation: said + didYouMean(meant), fix: failure.edited(replace(word, meant)) };
      if (failure.call.command !== 'upgrade') return { explanation: said, fix: 'helm list -A' };
      return {
        explanation: `${said} With --install, an upgrade creates it.`,
        fix: failure.edited(failure.append('--install')),
      };
    },
  },
  {
    when: /release has no (\d+) version/,
    explain(failure, version) {
      const name = failure.call.args[0]?.text ?? '';
      const known = revisions(failure).filter((one) => one.name === name && one.namespace === failure.namespace);
      const has = known.length > 0 ? ` It has ${listOf(known.map((one) => one.version))}.` : '';
      return {
        explanation: `The release ${name} has no ${version === '0' ? 'earlier revision' : `revision ${version}`}.${has}`,
        fix: `helm history ${shellWord(name)}${failure.namespaceFlag()}`,
      };
    },
  },
  {
    when: /failed parsing --set data: key "(.+)" has no value/,
    explain: (_, key) => ({
      explanation: `--set takes key=value, with no spaces, and ${key} has no value. A comma starts the next pair.`,
    }),
  },
  {
    when: /unexpected arguments: (\S+=\S*)|requires 2 arguments/,
    explain(failure) {
      const pairs = failure.call.args.filter(({ text }) => text.includes('='));
      if (pairs.length === 0) return undefined;
      return {
        explanation: 'Each key=value needs its own --set.',
        fix: failure.edited(...pairs.map((word) => insertBefore(word, '--set'))),
      };
    },
  },
  {
    when: /[\w.-]+\/(templates\/[\w./-]+):(\d+)/,
    explain(failure, template, line) {
      const value = /at <(\.Values[\w.]*)>:\s*nil pointer/.exec(failure.output)?.[1];
      const problem = value
        ? `uses ${value}, but the values have no ${value.slice('.Values.'.length, value.lastIndexOf('.'))}`
        : 'cannot be rendered';
      const file = `${failure.call.args.at(-1)?.text}/${template}`;
      const { files } = failure.around;
      return {
        explanation: `Line ${line} of ${template} ${problem}.`,
        location: files.exists(file) ? { file: files.absolute(file), line: Number(line) } : undefined,
      };
    },
  },
  {
    when: /YAML parse error on (\S+):/,
    explain: (failure, template) => ({
      explanation: `${template} renders to invalid YAML. The line number counts the rendered text, which --debug shows.`,
      fix: `helm template ${failure.call.args.at(-1)?.raw} --debug`,
    }),
  },
  {
    when: /(\w+) "(.+?)" in namespace ".*?" exists and cannot be imported/,
    explain: (_, kind, name) => ({
      explanation: `The ${kind} ${name} already exists and does not belong to this release. Delete it, or have the chart use another name.`,
    }),
  },
];

export const helm: Rule[] = rules.map((rule) => ({ ...rule, program: 'helm', topic: 'helm' }));
