import { closest } from '../../../base/text/similar.ts';
import type { Rule } from '../failure.ts';

export const MISSING_PROGRAM = /^(?:\S*\/)?(?:a|ba)?sh: (?:(?:line )?\d+: )?([^\s:]+): (?:command )?not found$/m;
export const MISSING_FILE =
  /^(\w+): (?:(?:line )?\d+: )?(?:can't (?:open|cd to) |cannot access )?'?([^\s':]+)'?: No such file or directory$/m;

const USUAL_PROGRAMS = ['ps', 'ls', 'sh', 'cat', 'env', 'printenv', 'hostname'];
/** Only counterparts that small images have too. */
const LINUX_NAMES = new Map(
  Object.entries({
    tasklist: 'ps',
    taskkill: 'kill',
    dir: 'ls',
    type: 'cat',
    ipconfig: 'ip addr',
    cls: 'clear',
    cmd: 'sh',
    powershell: 'sh',
    findstr: 'grep',
    copy: 'cp',
    move: 'mv',
    ren: 'mv',
    del: 'rm',
    md: 'mkdir',
    where: 'which',
    tracert: 'traceroute',
    notepad: 'vi',
    set: 'env',
    systeminfo: 'uname -a',
    ver: 'uname -a',
  }),
);

export const linuxName = (program: string): string | undefined =>
  LINUX_NAMES.get(program.toLowerCase().replace(/\.exe$/, ''));

export const similarProgram = (program: string): string | undefined =>
  USUAL_PROGRAMS.includes(program)
    ? undefined
    : (closest(program, USUAL_PROGRAMS) ?? USUAL_PROGRAMS.find((one) => one === [...program].reverse().join('')));

const HOST_PROGRAMS = /^(kubectl|k|helm|lab|docker)$/;

export const onlyOutside = (program: string): string | undefined =>
  HOST_PROGRAMS.test(program) ? `${program} runs on your computer, and this container does not have it.` : undefined;

/** kubectl worked, and the program in the container failed. Other failures there are often the answer that was sought. */
const rules: Rule[] = [
  // First, because the errors of an ended session were explained while it was open.
  {
    when: /^command terminated with exit code (\d+)/m,
    explain: ({ call: { rest } }, code) =>
      rest.length === 2 && /(^|\/)(a|ba)?sh$/.test(rest[1]!.text) && Number(code) < 128
        ? {
            explanation: `You have left the container. Its shell ended with ${code}, normally the exit code of the last command in it.`,
          }
        : undefined,
  },
  {
    when: MISSING_PROGRAM,
    explain: (_, program) => ({
      explanation:
        onlyOutside(program) ??
        (linuxName(program) &&
          `${program} belongs to Windows. In this container, use ${linuxName(program)} instead.`) ??
        `The shell in the container found no program ${program}. A container has only the programs of its image.`,
    }),
  },
  {
    when: MISSING_FILE,
    explain({ around, call }, program, path) {
      if (program === 'sh' && call.rest[2]?.text === path && !/[./]/.test(path))
        return { explanation: `sh read ${path} as the name of a script. To run a command, write sh -c ${path}.` };
      if (/^(ps|env|top|printenv|hostname)$/.test(path))
        return {
          explanation: `${program} read ${path} as the name of a file. To run ${path}, put it right after --, in the place of ${program} and its arguments.`,
        };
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
