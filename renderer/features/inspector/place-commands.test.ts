import { expect, test } from 'vitest';
import { placeCommands } from './place-commands.ts';

test("a diagnosis never offers a node's command to the local shell", () => {
  const placed = [
    { command: 'crictl ps -a', machine: 'any-node' },
    { command: 'lab shell worker-1', machine: 'local' },
    { command: 'systemctl status kubelet', machine: 'worker-1' },
    { command: 'kubectl get nodes', machine: 'local' },
    { command: 'lab shell control-plane', machine: 'local' },
    { command: 'journalctl -u kubelet', machine: 'control-plane' },
  ];
  expect(placeCommands(placed.map(({ command }) => command))).toEqual(placed);
});
