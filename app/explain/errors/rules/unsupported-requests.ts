import type { Rule } from '../failure.ts';
import { withArticle } from '../wording.ts';

/** Well-formed commands that the object, the API or this computer cannot carry out. */
const rules: Rule[] = [
  {
    when: /does not have a pod template: \*\w+\.(\w+)/,
    explain: ({ commandName }, kind) => ({
      explanation: `${commandName} changes Pods or a Pod template, and ${withArticle(kind)} has neither. Name a workload, such as a Deployment.`,
    }),
  },
  {
    when: /Error from server \(MethodNotAllowed\)/,
    explain: () => ({
      explanation: 'This kind does not support that verb. The column VERBS lists those that it does.',
      fix: 'kubectl api-resources -o wide',
    }),
  },
  {
    when: /the server rejected our request due to an error in our request/,
    explain: (failure) =>
      failure.call.command === 'patch' && failure.flag('type')?.value === 'json'
        ? {
            explanation:
              'An operation of the JSON patch cannot be applied to the object. replace and remove need a path that exists, and add needs its parent.',
          }
        : undefined,
  },
  {
    when: /can not both modify and remove/,
    explain: () => ({ explanation: 'KEY=VALUE sets a key and KEY- removes it. Give each key only once.' }),
  },
  {
    when: /couldn't find resource for "/,
    explain: (failure) =>
      failure.flag('api-version') && {
        explanation:
          'The cluster does not serve this kind in that API version. The column APIVERSION has the right one.',
        fix: 'kubectl api-resources',
      },
  },
  {
    when: /failed to find any PEM data in (certificate|key) input/,
    explain: (_, what) => ({
      explanation: `The file after --${what === 'key' ? 'key' : 'cert'} holds no ${what} in PEM format, which starts with -----BEGIN.`,
    }),
  },
  {
    when: /unable to launch the editor "(.+)"/,
    explain: (_, editor) => ({
      explanation: `The editor ${editor} could not be started. Set KUBE_EDITOR to one that is installed.`,
    }),
  },
  {
    when: /failed to run "(.+)": executable file not found/,
    explain: ({ call }, program) =>
      call.command === 'diff'
        ? { explanation: `kubectl diff compares with the program ${program}, which is not installed on this computer.` }
        : undefined,
  },
];

export const unsupportedRequests: Rule[] = rules.map((rule) => ({ ...rule, program: 'kubectl' }));
