import { findProblemsAtCause } from '../../../manifest/cause.ts';
import { shellWord } from '../../../contracts/explain/kubectl.ts';
import { findKind } from '../../objects/kinds.ts';
import { Failure, type Rule } from '../failure.ts';
import { immutable } from './immutable.ts';
import { invalidObject } from './invalid-object.ts';

const NOT_SAVED = 'The edit was rejected, so nothing changed.';

/** kubectl edit prints no reason. It writes the reason at the top of a copy of the edited text. */
export const rejectedEdit: Rule[] = [
  {
    when: /At least one of apiVersion, kind and name was changed|the namespace from the provided object[^]*changes has been stored/,
    program: 'kubectl',
    explain: () => ({
      explanation: `${NOT_SAVED} An object keeps its apiVersion, kind, name and namespace. For another name, create a new object.`,
    }),
  },
  {
    when: /changes has been stored to "(.+)"[^]*no valid changes were saved/,
    program: 'kubectl',
    mayBeIntended: true,
    async explain(failure, copy) {
      const { line, output, call, around } = failure;
      const text = around.files.read(copy) ?? '';
      const problem = (await findProblemsAtCause(text, around.schemas)).find(({ severity }) => severity === 'error');
      if (problem) {
        const typed = text.split('\n')[text.slice(0, problem.from).split('\n').length - 1]?.trim().slice(0, 60);
        return { explanation: `${NOT_SAVED} At "${typed}": ${problem.message}`, topic: 'yaml-errors' };
      }
      const [, type = '', name, reason] = /^# (\S+) "(.+)" was not valid:\n# \* (.*)/m.exec(text) ?? [];
      const error = `The ${findKind(around.kinds, type)?.kind} "${name}" is invalid: ${reason}\n${output}`;
      for (const rule of reason ? [...immutable, ...invalidObject] : []) {
        const groups = rule.when.exec(error)?.slice(1);
        const help =
          groups && (await rule.explain(new Failure(line, error, call, around), ...groups.map((one) => one ?? '')));
        if (help) return { topic: rule.topic, ...help, explanation: `${NOT_SAVED} ${help.explanation}` };
      }
      return {
        explanation: `${NOT_SAVED} The comment at the top of the saved copy says why.`,
        fix: `head ${shellWord(copy)}`,
      };
    },
  },
];
