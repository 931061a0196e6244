import type { UnguardedPrompt } from '../../../app/contracts/ipc/terminals.ts';

export function unguardedWarning({ program, within }: UnguardedPrompt): string {
  const session = within ? `the ${program} session in ${within}` : `this ${program} session`;
  return `Orrery does not control ${session}, so kubectl and helm in it may reach a different cluster.`;
}
