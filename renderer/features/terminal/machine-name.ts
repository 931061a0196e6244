import { ANY_NODE, LOCAL, type Machine } from '../../../app/contracts/lab/machine.ts';

/** Completes "on …". */
export function machineName(machine: Machine): string {
  if (machine === LOCAL) return 'your computer';
  return machine === ANY_NODE ? 'a node' : machine;
}

/** For a control that types a command. */
export function typingTitle(machine: Machine): string {
  return `Type it ${machine === LOCAL ? 'into the terminal' : `on ${machineName(machine)}`}, without Enter`;
}
