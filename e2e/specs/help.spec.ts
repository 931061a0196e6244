import { expect, test } from '../fixtures/app.ts';

test('a beginner’s mistakes are explained, and can be looked up', { tag: '@landing' }, async ({ orrery }, testInfo) => {
  const { window } = await orrery.start({}, 'manifests');
  const { terminal, page } = window;
  const picture = (name: string) => page.screenshot({ path: testInfo.outputPath(`${name}.png`) });
  const help = page.getByRole('status', { name: 'Help with the last command' });
  const reference = page.getByRole('complementary', { name: 'Reference' });
  await page.setViewportSize({ width: 1366, height: 768 });

  await test.step('a fix is typed, not run', async () => {
    await terminal.type('kubectl apply -f pod.yml');
    await expect(help).toContainText('Did you mean pod.yaml?');
    await terminal.type('lab error');
    await terminal.shows('There is no file pod.yml');
    await terminal.type('kubectl apply pod.yaml');
    await help.getByRole('button', { name: 'kubectl apply -f pod.yaml' }).click();
    await terminal.shows(/\$ kubectl apply -f pod.yaml$/);
    await picture('fix');
    await page.keyboard.press('Control+C');
  });

  await test.step('an open quote names the way out', async () => {
    await terminal.type('kubectl get pod "solo');
    await expect(help).toContainText('press Ctrl+C');
    await page.keyboard.press('Control+C');
    await expect(help).toBeEmpty();
  });

  await test.step('a deleted file comes back', async () => {
    await terminal.type('rm pod.yaml');
    await window.step(1).getByRole('button', { name: 'Restore the original' }).click();
    await expect(window.step(1).getByRole('button', { name: 'Restore the original' })).toHaveCount(0);
    await window.step(1).getByRole('button', { name: 'Check now' }).click();
    await expect(window.step(1)).toContainText('There is no Pod solo in namespace default.');
  });

  await test.step('unsaved changes are noticed, and an error opens its line', async () => {
    await page.locator('.cm-content').click();
    await page.keyboard.press('ControlOrMeta+End');
    await page.keyboard.insertText('replicas: 2');
    await expect(window.step(1)).toContainText('pod.yaml has unsaved changes. Save it, and then run kubectl apply -f');
    await terminal.type('kubectl apply -f pod.yaml --dry-run=client');
    await help.getByRole('button', { name: 'Save, and type the command again' }).click();
    await terminal.shows(/--dry-run=client$/);
    await page.keyboard.press('Control+C');
    await terminal.type('kubectl apply -f pod.yaml');
    await help.getByRole('button', { name: /^Open line/ }).click();
    await expect(page.locator('.cm-activeLine')).toHaveText('replicas: 2');
  });

  await test.step('the reference opens beside the work', async () => {
    await help.getByRole('button', { name: 'About this error' }).click();
    await expect(reference.getByRole('heading')).toHaveText('YAML errors and unknown fields');
    await picture('reference');
    await reference.getByRole('searchbox').fill('minReadySeconds');
    await reference.getByRole('button', { name: 'Deployment.spec.minReadySeconds' }).click();
    await expect(reference).toContainText('Minimum number of seconds');
    await reference.getByRole('button', { name: 'Close the reference' }).click();
  });

  await test.step('paused time is named, and a finished step shows other ways', async () => {
    await terminal.type('lab clock pause; kubectl run solo --image=nginx:1.27');
    await terminal.shows('pod/solo created');
    await window.step(1).getByRole('button', { name: 'Let time run' }).click();
    await window.step(1).getByText('Other ways').click();
    await expect(window.step(1)).toContainText('kubectl create -f pod.yaml');
    await page.emulateMedia({ colorScheme: 'dark' });
    await terminal.type('kubectl get deployment solo');
    await expect(help).toContainText('there is a Pod of that name');
    await picture('other-ways');
  });

  await test.step('a request from a Pod is explained, also in its shell', async () => {
    await terminal.type(
      'kubectl expose pod solo --port=81 --target-port=84; lab clock skip 20; kubectl exec -it solo -- sh',
    );
    await terminal.shows(/# ?$/);
    await terminal.type('curl solo.default:81');
    await expect(help).toContainText('The request from Pod solo to solo.default:81 was refused.');
    await help.getByRole('button', { name: 'Hint: show the cause' }).click();
    await expect(help).toContainText('The targetPort of Service solo is 84');
    await picture('request');
    await terminal.type('exit');
    await expect(help).toContainText('You have left the container');
  });

  await test.step('a forgotten exit is named', async () => {
    await terminal.type('lab shell worker-1');
    await terminal.shows('root@worker-1');
    await terminal.type('lab http solo');
    await expect(help).toContainText('You are still on worker-1');
    await expect(page.getByRole('button', { name: 'Run this on kind' })).toHaveCount(0);
    await picture('exit');
  });

  await test.step('Home’s search finds a status', async () => {
    await page.keyboard.press('ControlOrMeta+Shift+H');
    await page.getByRole('searchbox', { name: 'Search the course' }).fill('ImagePullBackOff');
    const results = page.getByRole('region', { name: 'Results' }).getByRole('button');
    await expect(results.first()).toContainText('ImagePullBackOff');
    await page.getByRole('button', { name: /^ImagePullBackOff and ErrImagePull/ }).click();
    await expect(reference).toContainText('could not download the image');
    await picture('search');
  });
});
