/** The program, its first plain words and a file name. Flags and values are left out, because they can be secrets. */
export function commandWithoutValues(command: string): string {
  const start = /(?:^|[\s|;&])((?:kubectl|k|helm|lab)(?: [a-z][\w./-]*(?=\s|$)){0,3}(?: -f [\w./-]+(?=\s|$))?)(?=\s|$)/;
  const shown = start.exec(command)?.[1];
  if (!shown) return 'What happened';
  return shown === command.trim() ? shown : `${shown} …`;
}
