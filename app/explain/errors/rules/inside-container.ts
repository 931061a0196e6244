import type { Rule } from '../failure.ts';

const HOST_PROGRAMS = /^(kubectl|k|helm|lab|docker)$/;

export const onlyOutside = (program: string): string | undefined =>
  HOST_PROGRAMS.test(program) ? `${program} runs on your computer, and this container does not have it.` : undefined;

/** kubectl worked, and the program in the container failed. Other failures there are often the answer that was sought. */
const rules: Rule[] = [
  {
    when: /^(?:\S*\/)?(?:a|ba)?sh: (?:(?:line )?\d+: )?([^\s:]+): (?:command )?not found$/m,
    explain: (_, program) => ({
      explanation:
        onlyOutside(program) ??
        `The shell in the container found no program ${program}. A container has only the programs of its image.`,
    }),
  },
  {
    when: /^(\w+): (?:(?:line )?\d+: )?(?:can't (?:open|cd to) |cannot access )?'?([^\s':]+)'?: No such file or directory$/m,
    explain({ around, call }, program, path) {
      if (program === 'sh' && call.rest[2]?.text === path && !/[./]/.test(path))
        return { explanation: `sh read ${path} as the name of a script. To run a command, write sh -c ${path}.` };
      const isLocal = !path.startsWith('/') && around.files.exists(path);
      return {
        explanation: `${program} ran in the container and did not find ${path} there. ${isLocal ? 'That file is on your computer, and a' : 'A'} container has its own files.`,
      };
    },
  },
  {
    when: /^(\w+): .*(?:(?:unrecognized|invalid|illegal) option|requires an argument|No such (?:file|process)|syntax error)|^Usage: (\w+)/m,
    explain: (_, ...groups) => ({
      explanation: `This error comes from ${groups.join('')} in the container, not from kubectl.`,
    }),
  },
  {
    when: /^command terminated with exit code (\d+)/m,
    explain: ({ call: { rest } }, code) =>
      rest.length === 2 && /(^|\/)(a|ba)?sh$/.test(rest[1]!.text) && Number(code) < 128
        ? {
            explanation: `You have left the container. Its shell ended with ${code}, normally the exit code of the last command in it.`,
          }
        : undefined,
  },
];

export const insideContainer: Rule[] = rules.map((rule) => ({
  ...rule,
  program: 'kubectl',
  mayBeIntended: true,
  explain: (failure, ...groups) =>
    /^(exec|debug|run|attach)$/.test(failure.call.command) && failure.output.includes('terminated')
      ? rule.explain(failure, ...groups)
      : undefined,
}));
