import { readFileSync } from 'node:fs';
import path from 'node:path';
import AxeBuilder from '@axe-core/playwright';
import { expect, test } from '../fixtures/app.ts';

test('replays kubectl apply with the cluster as it was at each hop, saves it, and steps', async ({ orrery }) => {
  const { app, window } = await orrery.start({}, 'path-of-apply');
  const { page, terminal } = window;
  const panel = page.getByRole('region', { name: 'Journey', exact: true });
  const sentence = page.getByRole('region', { name: 'Replay' }).getByRole('status');
  const lit = page.locator('#stage-view .view-item[aria-current="step"]');
  const pod = window.part('Pod web,');
  const press = (name: string): Promise<void> => page.getByRole('button', { name, exact: true }).click();
  const violations = async () =>
    (await new AxeBuilder({ page }).setLegacyMode().include('#stage-view').analyze()).violations;

  await terminal.type('kubectl apply -f pod.yaml');
  await expect(sentence).toContainText('Replay kubectl apply -f pod.yaml hop by hop', { timeout: 30_000 });
  await expect(pod).toHaveAccessibleName(/Running/);

  await test.step('each hop shows its own moment', async () => {
    await press('Next hop');
    await expect(lit).toHaveAccessibleName('kubectl');
    await expect(pod).toBeHidden();
    for (const key of ['ArrowRight', 'ArrowRight', 'ArrowRight']) await page.keyboard.press(key);
    await expect(sentence).toHaveText('The scheduler saw Pod web without a node.');
    await expect(lit).toHaveAccessibleName(/^kube-scheduler/);
    await expect(pod).toHaveAccessibleName(/Pending/);
    await press('Next hop');
    await expect(page.getByRole('note', { name: 'control-plane: Taint not tolerated' })).toBeVisible();
    await expect(page.getByRole('slider', { name: 'Hop' })).toHaveAttribute('aria-valuetext', /^3 Schedule/);
    await press('Journey');
    await expect(panel.getByRole('list', { name: 'Stages' })).toContainText(
      /1\s*Request[^]*2\s*Store[^]*3\s*Schedule[^]*4\s*Start[^]*5\s*Route/,
    );
    expect(await violations()).toEqual([]);
  });

  await test.step('the Objects view replays too', async () => {
    await page.getByRole('tab', { name: 'Objects' }).click();
    await expect(page.getByRole('button', { name: /^Pod web.*Pending/ })).toBeVisible();
    await page.getByRole('tab', { name: 'Architecture' }).click();
  });

  await test.step('it is saved as a well-formed SVG file', async () => {
    const filePath = path.join(orrery.data, 'journey.svg');
    await app.evaluate(({ dialog }, chosen) => {
      dialog.showSaveDialog = () => Promise.resolve({ canceled: false, filePath: chosen });
    }, filePath);
    await press('Save as an animated picture');
    await expect(window.notice('Journey saved')).toBeVisible();
    const svg = readFileSync(filePath, 'utf8');
    expect(svg).toContain('The scheduler saw Pod web without a node.');
    const width = await page.evaluate(async (text) => {
      const image = Object.assign(new Image(), { src: `data:image/svg+xml,${encodeURIComponent(text)}` });
      await image.decode();
      return image.naturalWidth;
    }, svg);
    expect(width).toBeGreaterThan(0);
    await press('Show live');
    await expect(pod).toHaveAccessibleName(/Running/);
  });

  await test.step('Step runs a paused clock to the next hop', async () => {
    await terminal.type('lab clock speed 7');
    await expect(page.getByRole('combobox', { name: 'Speed' })).toHaveValue('7');
    await press('Pause time');
    await terminal.type('kubectl run second --image=nginx:1.27');
    await expect(panel).toContainText('to find a node for Pod second');
    for (const hop of ['The scheduler saw', 'The scheduler chose', 'The scheduler bound', 'received a watch event']) {
      await press('Step');
      await expect(sentence).toContainText(hop);
    }
    await terminal.type('lab component stop kube-scheduler; kubectl run third --image=nginx:1.27');
    await expect(panel).toContainText('etcd stored Pod third.');
    await press('Step');
    await expect(sentence).toContainText(/No new hop.*Waiting for kube-scheduler, which is stopped\./);
  });

  await test.step('the other layers', async () => {
    await press('Journey');
    await press('Resources');
    await expect(page.getByRole('region', { name: 'Waiting Pod third' })).toBeVisible();
    expect(await violations()).toEqual([]);
    await press('Storage');
    await expect(page.getByText('No PersistentVolumeClaims or PersistentVolumes yet.')).toBeVisible();
  });
});

test('the first chapter shows the control plane as one box until the learner looks inside', async ({ orrery }) => {
  const { window } = await orrery.start({}, 'first-app');
  await expect(window.part('Node worker-1')).toBeVisible();
  await expect(window.part('etcd')).toBeHidden();
  await window.command('Show or hide all components');
  await expect(window.part('etcd')).toBeVisible();
});
