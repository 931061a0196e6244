import { shellWord } from '../../../contracts/explain/kubectl.ts';
import { insertAfter, replace, replaceValue, type Rule } from '../failure.ts';
import { closestOrLonger } from '../../../base/text/similar.ts';
import { listOf } from '../wording.ts';

export const kubeconfig: Rule[] = [
  {
    when: /cannot specify both a context name and --current|no context exists with the name: "(.+)"/,
    program: 'kubectl',
    explain(failure) {
      const name = failure.call.args[0]?.text ?? '';
      if (!failure.around.objects.list('Namespace').some(({ metadata }) => metadata.name === name)) return undefined;
      return {
        explanation: `${name} is a namespace, not a context. Add -n ${name} to a command to work in it.`,
        fix: `kubectl get pods -n ${name}`,
      };
    },
  },
  {
    when: /context was not found for specified context: (\S+)|no context exists with the name: "(.*)"|context "(.*)" does not exist|cannot (?:delete|rename the) context "?([^\s",]+)"?, (?:it's )?not in/,
    explain(failure, ...groups) {
      const name = groups.join('');
      const { contexts } = failure.around.kubeconfig;
      const meant = contexts.length === 1 ? contexts[0] : closestOrLonger(name, contexts);
      const flag = failure.flag('context') ?? failure.flag('kube-context');
      const word = failure.call.args.find(({ text }) => text === name);
      // A guess must not decide which context is deleted or renamed.
      const isSafe = !/(delete|rename)-context/.test(failure.call.command);
      const edit = isSafe && meant && (flag ? replaceValue(flag, meant) : word && replace(word, shellWord(meant)));
      return {
        explanation: `The kubeconfig has no context ${name}.${contexts.length > 0 ? ` It has ${listOf(contexts)}.` : ''}`,
        fix: edit ? failure.edited(edit) : 'kubectl config get-contexts',
      };
    },
  },
  {
    when: /must specify a non-empty context name or --current/,
    program: 'kubectl',
    explain: (failure) => ({
      explanation: 'Say which context to change. --current means the one in use.',
      fix: failure.edited(insertAfter(failure.call.commandWords.at(-1) ?? failure.program, '--current')),
    }),
  },
  {
    when: /error loading config file "(.+?)"/,
    explain: (_, file) => ({ explanation: `${file} is used as the kubeconfig, but it is not a valid one.` }),
  },
  {
    when: /You must be logged in to the server|Please enter Username/,
    topic: 'unauthorized',
    mayBeIntended: true,
    explain: () => ({
      explanation:
        'The API server does not know who you are: the certificate or token of this context is missing, expired or not from this cluster.',
      fix: 'kubectl config view --minify',
    }),
  },
  {
    when: /x509: certificate signed by unknown authority/,
    mayBeIntended: true,
    explain: ({ call }) =>
      call.tool && {
        explanation: "The certificate authority in this kubeconfig did not sign the API server's certificate.",
        fix: 'kubectl config view --minify',
      },
  },
];
