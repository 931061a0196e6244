import { closest } from '../../../base/text/similar.ts';
import type { Failure, Rule } from '../failure.ts';
import { repositoryOf, USUAL_IMAGES } from '../images.ts';
import { didYouMean } from '../wording.ts';
import { linuxName, MISSING_FILE, MISSING_PROGRAM, onlyOutside, similarProgram } from './inside-container.ts';

const isSession = ({ call }: Failure): boolean =>
  /^(exec|debug|run|attach)$/.test(call.command) &&
  call.flags.some(({ word }) => /^(-t?it?|--stdin)\b/.test(word.text));

/** For a session in a container that is still open. The output is its newest line. */
export const containerShell: Rule[] = [
  {
    when: MISSING_PROGRAM,
    program: 'kubectl',
    explain(failure, program) {
      if (!isSession(failure)) return undefined;
      if (onlyOutside(program))
        return {
          explanation: `You are still in the container, which has no ${program}. Type exit to leave it.`,
          fix: 'exit',
        };
      const linux = linuxName(program);
      if (linux) return { explanation: `${program} belongs to Windows. In this container, use ${linux} instead.` };
      return {
        explanation: `You are in the container, and its image has no program ${program}.${didYouMean(similarProgram(program))}`,
        mayBeIntended: true,
      };
    },
  },
  {
    when: /sh: (?:\d+: )?lab: (?:command )?not found/,
    explain: () => ({
      explanation: 'This shell is on a node or in a container, where lab does not exist. Leave it first.',
      fix: 'exit',
    }),
  },
  {
    when: MISSING_FILE,
    program: 'kubectl',
    mayBeIntended: true,
    explain(failure, _, path) {
      if (!isSession(failure)) return undefined;
      const isLocal = !path.startsWith('/') && failure.around.files.exists(path);
      return isLocal
        ? {
            explanation: `${path} is on your computer, and you are still in the container. Type exit to leave it.`,
            fix: 'exit',
          }
        : {
            explanation: `You are in the container, which has its own files, and ${path} is not one of them. ls lists them.`,
          };
    },
  },
  {
    when: /(?:Back-off pulling|[Ff]ailed to pull(?: and unpack)?) image|ErrImagePull/,
    program: 'kubectl',
    topic: 'imagepullbackoff',
    explain(failure) {
      const image = failure.flag('image')?.value;
      if (!image || !/^(debug|run)$/.test(failure.call.command)) return undefined;
      const typed = repositoryOf(image);
      const meant = USUAL_IMAGES.includes(typed) ? undefined : closest(typed, USUAL_IMAGES);
      const next = meant
        ? `run the command again with ${image.replace(typed, meant)} as the image`
        : "check the image's name and tag";
      const cleanUp = failure.call.command === 'run' ? ' delete the Pod,' : '';
      return {
        explanation: `The image ${image} cannot be pulled, so kubectl keeps waiting. Press Ctrl+C,${cleanUp} then ${next}.`,
      };
    },
  },
];
