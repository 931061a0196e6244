import { expect, test } from '../fixtures/app.ts';

test('each part shows what it is doing now, and a single loop can be switched off', async ({ orrery }, info) => {
  const { window } = await orrery.start();
  const { page, terminal } = window;
  await terminal.type(
    'kubectl create deployment web --image=nginx:1.27 --replicas=2 && kubectl expose deployment web --port=80 --type=LoadBalancer && kubectl rollout status deployment web',
  );
  await window.settle(terminal.shows(/successfully rolled out/));

  const inspect = async (spoken: string, id: string, text: RegExp): Promise<void> => {
    await window.part(spoken).click();
    const inspector = page.getByRole('complementary', { name: /^Inspector/ });
    await expect(inspector).toContainText(text);
    await page.screenshot({ path: info.outputPath(`${id}.png`) });
  };
  await inspect('kube-scheduler', 'scheduler', /default-scheduler/);
  await inspect('cloud-controller-manager', 'cloud', /172\.18\.255\.\d+\s*for default\/web/);
  await inspect('kubelet on worker-1', 'kubelet', /Pod workers/);
  await inspect('container runtime on worker-1', 'runtime', /nginx\S* · PID \d+/);
  await inspect('kube-proxy on worker-1', 'proxy', /default\/web/);
  await page.locator('summary', { hasText: 'default/web' }).first().click();
  await page.getByRole('button', { name: 'Follow one packet to default/web' }).first().click();
  await expect(page.locator('details ol').first()).toContainText(
    /The rule for default\/web on worker-1 matches\.[^]*nginx receives it/,
  );
  await inspect('kube-controller-manager', 'loops', /Controllers/);
  await expect(page.getByText('needs the feature gate StorageVersionAPI')).toBeVisible();

  await page.getByRole('button', { name: /^Stop replicaset/ }).click();
  await terminal.shows(/lab component stop kube-controller-manager/);
  await page.keyboard.press('Enter');
  await terminal.type('clear; kubectl scale deployment web --replicas=4; lab clock skip 3; kubectl get rs');
  await terminal.shows(/web-\S+\s+4\s+2\s+2/);
});

test('the chapter on etcd’s majority has three members: each is drawn, and goes off by itself', async ({
  orrery,
}, info) => {
  const { window } = await orrery.start({}, 'leader-and-majority');
  const { page } = window;
  await window.lead('Map');
  await page.getByRole('dialog', { name: 'Look inside' }).getByRole('button', { name: 'Close' }).click();
  await window.settle(window.part('etcd on member-2, follows').click({ timeout: 60_000 }));
  await page.getByRole('button', { name: 'Actions for etcd on member-2' }).click();
  await window.runAction('Stop');
  await expect(window.part('etcd on member-2, stopped')).toBeVisible();
  await expect(window.part('etcd, running')).toBeVisible();
  await window.part('etcd, running').click();
  await expect(page.getByRole('complementary', { name: /^Inspector/ })).toContainText(/2 of 3 members up/);
  await page.screenshot({ path: info.outputPath('members.png') });
});

test('a machine is stopped and deleted at the provider, and the cloud’s loops can be stopped', async ({
  orrery,
}, info) => {
  const { window } = await orrery.start();
  const { page, terminal } = window;
  const inspector = page.getByRole('complementary', { name: /^Inspector/ });
  await terminal.type(
    'kubectl create deployment web --image=nginx:1.27 --replicas=2 && kubectl expose deployment web --port=80 --type=LoadBalancer && kubectl rollout status deployment web',
  );
  await window.settle(terminal.shows(/successfully rolled out/));
  // Piped input needs no exit of its own.
  await terminal.type('clear; echo "sleep 1; hostname" | lab shell worker-2; echo status=$?');
  await terminal.shows(/^worker-2$[^]*status=0/m);
  await terminal.type(
    'clear; lab cloud stop worker-2; lab component start kubelet/worker-2; lab shell worker-2; lab cloud | grep worker-2',
  );
  await terminal.shows(/(Node worker-2 is powered off[^]*){2}worker-2\s+stopped/);
  await window.part('kubelet on worker-2').click();
  await expect(inspector).toContainText('node is off');
  await window.part('cloud-controller-manager').click();
  await window.settle(
    expect(inspector).toContainText(/worker-1\s*healthy\s*worker-2\s*no answer/, { timeout: 30_000 }),
  );
  await page.screenshot({ path: info.outputPath('unhealthy.png') });

  const lifecycle = page.getByRole('button', { name: /^(Stop|Start) cloud-node-lifecycle-controller/ });
  await lifecycle.click();
  await terminal.shows(/lab component stop cloud-controller-manager/);
  await page.keyboard.press('Enter');
  await expect(lifecycle).toHaveText('Start');
  await terminal.type(
    'clear; lab cloud delete worker-2; lab clock speed 30; kubectl wait node/worker-2 --for=condition=Ready=Unknown; sleep 1; lab clock speed 1; kubectl get nodes',
  );
  await terminal.shows(/worker-2\s+NotReady/);
  await page.getByRole('button', { name: 'Dark theme' }).click();
  await page.screenshot({ path: info.outputPath('deleted.png') });
  await expect(window.part('kubelet on worker-2, running')).toHaveCount(0);
  await lifecycle.click();
  await terminal.shows(/lab component start cloud-controller-manager/);
  await page.keyboard.press('Enter');
  await window.settle(expect(window.part('kubelet on worker-2')).toHaveCount(0));
});

test('the account at the provider goes back in time with the cluster', async ({ orrery }, info) => {
  const { window } = await orrery.start();
  const { page, terminal } = window;
  const inspector = page.getByRole('complementary', { name: /^Inspector/ });
  await terminal.type(
    'kubectl wait node/worker-2 --for=create && lab snapshot save whole; lab cloud delete worker-2; lab cloud outage on',
  );
  await terminal.shows(/whole saved[^]*worker-2 is deleted[^]*cloud provider now fails/);
  await window.part('cloud-controller-manager').click();
  await expect(inspector).toContainText('Outage');
  await page.screenshot({ path: info.outputPath('outage.png') });
  await terminal.type('clear; lab back whole; lab cloud');
  await terminal.shows(/worker-2\s+running/);
  await expect(window.part('kubelet on worker-2, running')).toBeVisible();
  await expect(inspector).not.toContainText('Outage');
});
