import { expect, it } from 'vitest';
import { reasonIn } from './inside.ts';

// What BusyBox 1.37 and curl 7.88 print on a kind node.
const REFUSED = "wget: can't connect to remote host (172.18.0.7): Connection refused";

it.each([
  'wget: download timed out\ncommand terminated with exit code 1\n',
  'curl: (28) Connection timed out after 1004 milliseconds\n',
])('reports a dropped request as the simulator does: %j', (output) => {
  expect(reasonIn(output, '1')).toBe('no answer within 1 s');
});

it("keeps any other reason, without kubectl's own lines", () => {
  const output = `Defaulted container "app" out of: app, metrics\n${REFUSED}\ncommand terminated with exit code 1\n`;
  expect(reasonIn(output, '1')).toBe(REFUSED);
});
