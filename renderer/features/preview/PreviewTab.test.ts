// @vitest-environment happy-dom
import { fireEvent, screen } from '@testing-library/svelte/pure';
import { expect, test } from 'vitest';
import { renderInApp, useFakeBridge } from '../../testing.ts';
import { PreviewState } from './preview.svelte.ts';
import PreviewTab from './PreviewTab.svelte';

const SHOP = { id: 'shop', object: { kind: 'Service', name: 'shop', namespace: 'default' }, host: 'shop', path: '/' };

test.each([
  { link: '/orders', requests: 2 },
  { link: '/orders?buy=pears', requests: 1 },
])('a return to the tab reloads only a page without a query: $link', async ({ link, requests }) => {
  const bridge = useFakeBridge();
  bridge.handle({
    'preview:targets': () => [SHOP],
    'preview:get': ({ path }) => ({ code: 200, contentType: 'text/plain', body: `Page ${path}`, isTruncated: false }),
  });
  const sent = (): number => bridge.payloadsOf('preview:get').filter(({ path }) => path === link).length;
  const props = { preview: new PreviewState(), pods: [] };
  const { unmount } = renderInApp(PreviewTab, props);
  await screen.findByDisplayValue('Page /');
  props.preview.follow(link);
  await screen.findByDisplayValue(`Page ${link}`);

  unmount();
  renderInApp(PreviewTab, props);
  await screen.findByDisplayValue(`Page ${link}`);
  expect(sent()).toBe(requests);

  await fireEvent.click(screen.getByRole('button', { name: 'Reload' }));
  expect(sent()).toBe(requests + 1);
});
