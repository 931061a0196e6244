import type { FinishedCommand } from '../../contracts/explain/command-help.ts';
import { adviceEnd } from '../../explain/errors/advice-end.ts';
import { answerError, helpWith } from '../../lab-server/error-command.ts';
import type { FeatureFactory } from './feature.ts';

/** Explains the terminals' commands, and remembers the last failed one for `lab error`. */
export const commandHelpFeature: FeatureFactory = (context) => {
  let lastFailed: FinishedCommand | undefined;
  /** Of the latest command. A slow answer about an earlier one must not take its place. */
  let latest: { hasEnded?: ReturnType<typeof adviceEnd> } = {};
  return {
    handlers: {
      async 'help:explain'(reported) {
        const command = { ...reported, cwd: reported.cwd ?? context.workspace.filesFolder };
        if (command.exitCode) lastFailed = command;
        const own: typeof latest = (latest = {});
        const explain = () => helpWith(command, context);
        const help = await explain();
        own.hasEnded = help && adviceEnd(command, help, context.explanations, explain);
        if (!help || !own.hasEnded) return help;
        return (await own.hasEnded()) ? undefined : { ...help, mayEnd: true };
      },
      'help:has-ended': async () => (await latest.hasEnded?.()) ?? false,
    },
    commands: { error: (args) => answerError(args, context, lastFailed) },
  };
};
