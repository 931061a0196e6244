import { writeFileSync } from 'node:fs';
import { createServer, type AddressInfo } from 'node:net';
import path from 'node:path';
import { expect, test } from '../fixtures/app.ts';

test(
  'the preview shows a page and its Pod, without scripts or outside requests',
  { tag: '@landing' },
  async ({ orrery }) => {
    let connections = 0;
    const mock = createServer((socket) => {
      connections++;
      socket.destroy();
    }).unref();
    await new Promise<void>((resolve) => mock.listen(0, '127.0.0.1', resolve));
    const outside = `http://127.0.0.1:${(mock.address() as AddressInfo).port}`;
    writeFileSync(
      path.join(orrery.data, 'page'),
      `<style>html { color-scheme: dark } h1 { color: rgb(1, 2, 3); background: url(${outside}/css) }</style><link rel="preconnect" href="${outside}">
     <h1 style="margin-top: 7px">My shop</h1><img src="${outside}/image" onerror="document.body.remove()">
     <script>document.body.remove()</script><a href="${outside}">Away</a> <a href="missing">Next</a>`,
    );
    // The window's policy refuses the background image, and says so.
    orrery.allowErrors(new RegExp(`${outside}/css.*Content Security Policy`));
    const { window } = await orrery.start();
    const { page, terminal } = window;
    await terminal.type('k run web --image=nginx --port=80 --expose && k wait pod/web --for=condition=Ready');
    await window.settle(terminal.shows(/condition met\n.*\$$/));
    await terminal.type(`k exec -i web -- sh -c 'cat >/usr/share/nginx/html/index.html' <~/page; echo done=$?`);
    await terminal.shows('done=0');

    await page.getByRole('tab', { name: 'Preview' }).click();
    await expect(page.getByText('HTTP 200 from Pod web')).toBeVisible();
    const frame = page.getByTitle('Page preview').contentFrame();
    await expect(frame.getByText('My shop')).toHaveCSS('color', 'rgb(1, 2, 3)');
    await expect(frame.getByText('My shop')).toHaveCSS('margin-top', '7px');
    await expect(frame.locator('body')).toHaveCSS('color', 'rgb(0, 0, 0)');
    await frame.getByText('Away').press('Enter');
    await expect(page.getByText('does not follow links that leave this app')).toBeVisible();
    await frame.getByText('Next').press('Enter');
    await expect(page.getByText('HTTP 404 from Pod web')).toBeVisible();
    expect(connections).toBe(0);
    mock.close();
  },
);
