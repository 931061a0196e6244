/** The program, its first plain words and a file name. Flags, values and bootstrap tokens can be secrets. */
export function commandWithoutValues(command: string): string {
  const start =
    /(?:^|[\s|;&])((?:kubectl|k|helm|lab(?! shell)|git|kubeadm|systemctl|apt-get|apt|reboot)(?: (?!\w{6}\.\w{16})[a-z][\w./-]*(?=\s|$)){0,3}(?: -f [\w./-]+(?=\s|$))?)(?=\s|$)/;
  // What is piped into a shell or into kubectl only prints. The receiver acts.
  const acting = command.replace(/^.*[^|]\|\s*(?=(?:sudo )?(?:(?:ba)?sh|kubectl|k)\b)/, '');
  const shown = start.exec(acting)?.[1];
  if (!shown) return 'What happened';
  return shown === command.trim() ? shown : `${shown} …`;
}
