import { relativeTo } from './paths.ts';

/** Which of the `unsaved` files, given relative to the workspace's `root`, a kubectl or helm command reads. */
export function unsavedFileOf(
  commandLine: string,
  cwd: string,
  root: string,
  unsaved: readonly string[],
): string | undefined {
  if (!/\b(kubectl|k|helm) /.test(commandLine) || /\b(delete|logs)\b/.test(commandLine)) return undefined;
  const named = commandLine.matchAll(
    /(?:(?:-f|-k|--filename|--values|--from-file|--from-env-file)[= ]+|(?<= )(?=\.\/))["']?([^\s"']+)/g,
  );
  const paths = [...named].map(([, path = '']) =>
    `${relativeTo(root, `${cwd}/${path}`)}/`.replaceAll(/(?<=^|\/)\.?\//g, ''),
  );
  return unsaved.find((file) => paths.some((path) => `${file}/`.startsWith(path)));
}
