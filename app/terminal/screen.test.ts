import { afterEach, beforeEach, expect, it } from 'vitest';
import { Screen } from './screen.ts';

const mark = (text: string, nonce = 'secret'): string => `\x1b]633;${text};${nonce}\x07`;
const LOGIN = mark('P;Login=worker-1 control-plane worker-1');
const PROMPT = 'root@worker-1:~# ';

let screen: Screen;
beforeEach(() => {
  screen = new Screen({ columns: 30, rows: 5 }, 'secret', {
    onStatus() {},
    onCommandStart() {},
    onNodeCommand() {},
    onCommandEnd() {},
  });
});
afterEach(() => screen.dispose());

async function loginAfter(output: string): Promise<unknown> {
  await new Promise<void>((resolve) => screen.write(output, resolve));
  return screen.status.login;
}

it("does not take a prompt for a login, nor a mark without the terminal's nonce", async () => {
  expect(await loginAfter(PROMPT)).toBeUndefined();
  expect(await loginAfter(`\r\n${mark('P;Login=worker-1', 'guess')}${PROMPT}`)).toBeUndefined();
});

it('follows a login through commands, containers and ssh to another node', async () => {
  expect(await loginAfter(LOGIN)).toEqual({ node: 'worker-1', isAtPrompt: false });
  expect(await loginAfter(`${PROMPT}a line that is long enough to wrap`)).toEqual({
    node: 'worker-1',
    isAtPrompt: true,
  });
  expect(await loginAfter('\r\nroot@web-1:/# ')).toEqual({ node: 'worker-1', isAtPrompt: false });
  expect(await loginAfter('\r\nroot@control-plane:~# ')).toEqual({ node: 'control-plane', isAtPrompt: true });
  expect(await loginAfter('\r\n')).toEqual({ node: 'control-plane', isAtPrompt: false });
});

it.each([
  ['its last mark', mark('P;Login=')],
  ['the local prompt, when lab was killed', mark('A')],
])('ends a login at %s', async (_, end) => {
  await loginAfter(LOGIN + PROMPT);
  expect(await loginAfter(end)).toBeUndefined();
});
