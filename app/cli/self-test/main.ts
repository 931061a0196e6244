// `orrery doctor --self-test`. The arguments are the command that starts the app, or `--desktop DATA LAUNCHER…`.
import { selfTest } from './self-test.ts';

const interruption = new AbortController();
for (const signal of ['SIGINT', 'SIGTERM'] as const) process.on(signal, () => interruption.abort());
// The app that started this from its Help menu may quit meanwhile.
process.stdout.on('error', () => interruption.abort());
const args = process.argv.slice(2);
const isFromDesktop = args[0] === '--desktop';
const hasPassed = await selfTest({
  command: isFromDesktop ? args.slice(2) : args,
  desktopData: isFromDesktop ? args[1] : undefined,
  print: (line) => process.stdout.write(`${line}\n`),
  signal: interruption.signal,
});
process.exitCode = hasPassed ? 0 : 1;
