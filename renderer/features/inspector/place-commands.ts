import { ANY_NODE, LOCAL, type Machine } from '../../../app/contracts/lab/machine.ts';

const LOCAL_PROGRAM = /^(kubectl|helm|lab) /;
const LOGIN = /^lab shell (\S+)$/;

/** In a diagnosis, every program but kubectl, helm and lab is for the node of the login before it. */
export function placeCommands(commands: readonly string[]): { command: string; machine: Machine }[] {
  let node: Machine = ANY_NODE;
  return commands.map((command) => {
    node = LOGIN.exec(command)?.[1] ?? node;
    return { command, machine: LOCAL_PROGRAM.test(command) ? LOCAL : node };
  });
}
