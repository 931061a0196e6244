import { readFileSync } from 'node:fs';
import type { ElectronApplication } from '@playwright/test';
import { expect, test } from '../fixtures/app.ts';
import { accessibilityProblems } from '../pages/accessibility.ts';

function chooseFile(app: ElectronApplication, filePath: string): Promise<void> {
  return app.evaluate(({ dialog }, chosen) => {
    dialog.showSaveDialog = () => Promise.resolve({ canceled: false, filePath: chosen });
  }, filePath);
}

/** The texts of each slide of a saved file. The window's own parser would report its style sheet as an error. */
function slidesOf(file: string): string[] {
  const [, ...slides] = readFileSync(file, 'utf8').split('<g class="slide"');
  return slides.map((slide) => [...slide.matchAll(/<text[^>]*>([^<]*)/g)].map(([, text]) => text).join('|'));
}

test(
  'replays kubectl apply with the cluster as it was at each hop, saves it, and steps',
  { tag: '@landing' },
  async ({ orrery }) => {
    const { app, window } = await orrery.start({}, 'path-of-apply');
    const { page, terminal } = window;
    const panel = page.getByRole('region', { name: 'Journey', exact: true });
    const sentence = page.getByRole('region', { name: 'Replay' }).getByRole('status');
    const lit = page.locator('#stage-view .view-item[aria-current="step"]');
    const pod = window.part('Pod web,');
    const press = (name: string): Promise<void> => page.getByRole('button', { name, exact: true }).click();
    const violations = () => accessibilityProblems(page, '#stage-view');

    await terminal.type('kubectl apply -f pod.yaml');
    await terminal.shows('pod/web created');
    // The next command ends the slow telling only if that has begun.
    await expect(page.getByRole('region', { name: 'Replay' })).toContainText('Slowed down');
    await terminal.type('kubectl wait pod/web --for=condition=Ready');
    await window.settle(terminal.shows('condition met'));
    await expect(window.step(1)).toContainText('Done');
    await window.lead('Map');
    await expect(sentence).toContainText(/^\s*kubectl apply -f pod.yaml/, { timeout: 30_000 });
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
      await page.getByRole('tab', { name: 'Cluster' }).click();
    });

    await test.step('it is saved as a well-formed SVG file', async () => {
      const filePath = test.info().outputPath('journey.svg');
      await chooseFile(app, filePath);
      await press('Export the picture');
      await page.getByRole('menuitem', { name: 'Save as an animated picture' }).click();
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

    await test.step('the other overlays', async () => {
      await press('Journey');
      await press('Resources');
      await expect(page.getByRole('note', { name: /^worker-1: CPU/ })).toBeVisible();
      expect(await violations()).toEqual([]);
      await terminal.type('kubectl delete pod third');
      await press('Storage');
      await expect(page.getByText('To keep data, a Pod needs a claim')).toBeVisible();
    });
  },
);

test('replays self-healing in beats, opens one into hops, and saves what is shown', async ({ orrery }) => {
  const { app, window } = await orrery.start({}, 'playground');
  const { page, terminal } = window;
  const bar = page.getByRole('region', { name: 'Replay' });
  const sentence = bar.getByRole('status');
  const press = (name: string): Promise<void> => bar.getByRole('button', { name, exact: true }).click();
  const gap = 'Deployment hello wants 3 Pods and has 2, so Kubernetes creates one.';

  await terminal.type('kubectl create deployment hello --image=nginx:1.27 --replicas=3');
  await expect(sentence).toContainText(/kubectl create deployment.*started 3 Pods/, { timeout: 60_000 });
  await terminal.type('X="<b>hunter2"; kubectl delete $(kubectl get pods -o name | head -1)');
  await expect(sentence).toContainText(/kubectl delete.*3 Pods/, { timeout: 60_000 });

  await test.step('four beats name the Deployment', async () => {
    await press('Replay');
    await press('Pause');
    await expect(sentence).toContainText('You deleted Pod hello-');
    await page.keyboard.press('ArrowRight');
    await expect(sentence).toHaveText(gap);
    await expect(page.getByRole('slider', { name: 'Beat' })).toHaveAttribute(
      'aria-valuetext',
      'One is missing, beat 2 of 4',
    );
    expect(await accessibilityProblems(page, '#stage-view')).toEqual([]);
  });

  await test.step('Details opens the beat into hops, and closes it again', async () => {
    await press('Details');
    await expect(sentence).toContainText('created Pod hello-');
    await press('Next hop');
    await expect(sentence).toContainText('The scheduler saw');
    await press('Details');
    await expect(sentence).toContainText('needs a node');
    await press('Back');
    await expect(sentence).toHaveText(gap);
  });

  await test.step('the file has the view and the beats that are shown, and no value of the command', async () => {
    const file = test.info().outputPath('beats.svg');
    await chooseFile(app, file);
    await page.getByRole('tab', { name: 'Objects' }).click();
    await page.getByRole('button', { name: 'Export the picture' }).click();
    await page.getByRole('menuitem', { name: 'Save as an animated picture' }).click();
    await expect(window.notice('Journey saved')).toBeVisible();
    const slides = slidesOf(file);
    expect(slides).toHaveLength(4);
    expect(slides[1]).toContain(gap);
    expect(slides[1]).toContain('wants 3, has 2');
    expect(slides[1]).not.toContain('wants 3, has 3');
    expect(slides[2]).toMatch(/ReplicaSet.*Pending/);
    expect(slides[3]).not.toContain('Pending');
    expect(readFileSync(file, 'utf8')).not.toMatch(/hunter2|<script|href/);
    await expect(sentence).toHaveText(gap);
    await page.getByRole('tab', { name: 'Cluster' }).click();
  });

  await test.step('a failure is named in plain words', async () => {
    await terminal.type('kubectl run typo --image=ngnix:1.27');
    await window.settle(expect(window.part('Pod typo')).toHaveAccessibleName(/ImagePull/, { timeout: 60_000 }));
    await press('Replay');
    await expect(page.getByRole('slider', { name: 'Beat' })).toContainText('Download fails');
    await page.getByRole('slider', { name: 'Beat' }).press('End');
    await expect(sentence).toContainText('could not download ngnix:1.27. It will try again.');
    await page.getByRole('button', { name: 'Show live' }).click();
  });

  await test.step('any overlay can be saved', async () => {
    const file = test.info().outputPath('resources.svg');
    await chooseFile(app, file);
    await page.getByRole('button', { name: 'Resources', exact: true }).click();
    await page.getByRole('button', { name: 'Export the picture' }).click();
    await page.getByRole('menuitem', { name: 'Save as SVG' }).click();
    await expect(window.notice('Picture saved')).toBeVisible();
    expect(slidesOf(file)).toEqual([expect.stringContaining('worker-1')]);
    expect(readFileSync(file, 'utf8'), 'what only browsers draw').not.toMatch(/color\(|rgba|calc\(|textLength/);

    const png = test.info().outputPath('resources.png');
    await chooseFile(app, png);
    await page.getByRole('button', { name: 'Export the picture' }).click();
    await page.getByRole('menuitem', { name: 'Save as PNG' }).click();
    await expect(window.notice('Picture saved')).toContainText('resources.png');
    expect(readFileSync(png).toString('latin1', 1, 4)).toBe('PNG');
  });
});
