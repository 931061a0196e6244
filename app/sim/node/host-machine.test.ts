// The node itself: what a root shell on it shows and does.
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import type { Node, Pod } from '../../contracts/k8s/index.ts';
import { ApiClient } from '../client/api-client.ts';
import { nodes, pods } from '../client/resource-types.ts';
import { SimCluster } from '../assembly/sim-cluster.ts';
import { INITIAL_RELEASE } from '../../contracts/kubernetes.ts';

let cluster: SimCluster;
let client: ApiClient;
beforeEach(async () => {
  cluster = await SimCluster.create({ workers: 1, seed: 5, speed: 1, startAt: Date.UTC(2026, 0, 1), paused: true });
  client = new ApiClient(
    cluster.apiServer.transport({
      part: 'you',
      user: { name: 'kubernetes-admin', groups: ['system:masters', 'system:authenticated'] },
      userAgent: 'kubectl/v1.35.2',
    }),
  );
  await cluster.clock.advance(3_000);
  await client.create(
    pods,
    'default',
    {
      metadata: { name: 'web' },
      spec: {
        nodeName: 'worker-1',
        terminationGracePeriodSeconds: 1,
        containers: [{ name: 'main', image: 'nginx:1.27' }],
      },
    },
    [],
  );
  await cluster.clock.advance(5_000);
});
afterEach(() => cluster.close());

/** Runs a line on a node; the time that it takes passes. */
async function on(node: string, line: string): Promise<{ text: string; code: number }> {
  const session = cluster.nodes
    .find(({ config }) => config.name === node)!
    .machine.shell({ command: ['/bin/bash', '-c', line], tty: false });
  let text = '';
  const read = async (source: AsyncIterable<Uint8Array> | undefined): Promise<void> => {
    if (source) for await (const chunk of source) text += new TextDecoder().decode(chunk);
  };
  const done = Promise.all([session.exit, read(session.stdout), read(session.stderr)]);
  await cluster.clock.advance(12_000);
  return { text, code: (await done)[0].exitCode };
}
const ready = async (name: string): Promise<string> =>
  (await client.get<Node>(nodes, undefined, name)).status!.conditions!.find(({ type }) => type === 'Ready')!.status;
const phase = (name: string, namespace = 'default'): Promise<string | undefined> =>
  client.get<Pod>(pods, namespace, name).then(
    ({ status }) => status?.phase,
    () => undefined,
  );

describe('a shell on a node', () => {
  it('knows the runtime by crictl', async () => {
    expect((await on('worker-1', 'crictl ps')).text).toMatch(
      /^CONTAINER +IMAGE +CREATED +STATE +NAME +ATTEMPT +POD ID +POD +NAMESPACE\n\w{13} +\w{13} +\d+ seconds ago +Running +main +0 +\w{13} +web +default\n$/,
    );
    expect((await on('worker-1', 'crictl exec $(crictl ps -q) cat /etc/hostname')).text).toBe('web\n');
    expect((await on('worker-1', 'crictl logs --tail 1 $(crictl ps -q)')).text).toMatch(
      / \[notice\] 1#1: start worker process 32\n$/,
    );
    expect((await on('worker-1', 'crictl images | grep nginx')).text).toMatch(
      /^docker.io\/library\/nginx +1.27 +\w{13} +72.4MB\n$/,
    );
    expect(await on('worker-1', 'crictl rm $(crictl ps -q)')).toMatchObject({
      code: 1,
      text: expect.stringContaining('is running, please stop it first') as string,
    });
    expect(
      (
        await on(
          'worker-1',
          "crictl stop $(crictl ps -q) >/dev/null; sleep 5; crictl ps -a | awk '{print $5, $6, $7}' | sort",
        )
      ).text,
    ).toContain('Running');
    expect((await client.get<Pod>(pods, 'default', 'web')).status!.containerStatuses![0]!.restartCount).toBe(1);
    expect(await on('worker-1', 'crictl inspect nope')).toEqual({
      code: 1,
      text: 'FATA[0000] rpc error: code = NotFound desc = an error occurred when try to find container "nope": not found \n',
    });
  });

  it('stops and starts the kubelet, whose journal tells what it did', async () => {
    expect(
      await on('worker-1', 'systemctl is-active kubelet; systemctl stop kubelet; systemctl is-active kubelet'),
    ).toEqual({ text: 'active\ninactive\n', code: 3 });
    expect((await on('worker-1', 'systemctl status kubelet | sed -n 1,5p')).text).toContain(
      'Active: inactive (dead) since Thu 2026-01-01 00:00:',
    );
    await cluster.clock.advance(60_000);
    expect(await ready('worker-1')).toBe('Unknown');
    expect((await on('worker-1', 'ps aux | grep -c "[k]ubelet --"')).text).toBe('0\n');
    expect((await on('worker-1', 'systemctl start kubelet && ps aux | grep -c "[k]ubelet --"')).text).toBe('1\n');
    expect(await ready('worker-1')).toBe('True');
    expect((await on('worker-1', 'journalctl -u kubelet --no-pager')).text).toMatch(
      /Jan 01 00:00:\d\d worker-1 kubelet\[\d+\]: I0101 00:00:\d\d\.\d{6} +\d+ kubelet_node_status.go:78\] "Successfully registered node" node="worker-1"\n/,
    );
    for (const [flag, count] of Object.entries({ '-n 0': 0, '-n1': 1, '--lines=2': 2 })) {
      const { text } = await on('worker-1', `systemctl status kubelet ${flag} | grep -c '^Jan 01'`);
      expect(text).toBe(`${count}\n`);
    }
    expect(await on('worker-1', 'systemctl status nothing')).toEqual({
      text: 'Unit nothing.service could not be found.\n',
      code: 4,
    });
  });

  it('shows the volumes of its Pods where a kubelet has them', async () => {
    await client.create(
      pods,
      'default',
      {
        metadata: { name: 'writer' },
        spec: {
          nodeName: 'worker-1',
          volumes: [{ name: 'cache', emptyDir: {} }],
          containers: [
            {
              name: 'main',
              image: 'busybox:1.36',
              command: ['sh', '-c', 'echo $DISK > /cache/note; sleep 600'],
              env: [
                {
                  name: 'DISK',
                  valueFrom: { resourceFieldRef: { resource: 'limits.ephemeral-storage', divisor: '1Ki' } },
                },
              ],
              volumeMounts: [{ name: 'cache', mountPath: '/cache' }],
              lifecycle: { stopSignal: 'SIGUSR1' } as never,
            },
          ],
        },
      },
      [],
    );
    await cluster.clock.advance(3_000);
    const {
      metadata: { uid },
      spec,
    } = await client.get<Pod>(pods, 'default', 'writer');
    expect(spec!.containers[0]!.lifecycle).toBeUndefined();
    expect(
      (
        await on(
          'worker-1',
          `cd /var/lib/kubelet/pods/${uid}; ls . volumes; cat volumes/kubernetes.io~empty-dir/cache/note; echo hello > volumes/kubernetes.io~empty-dir/cache/note; crictl exec $(crictl ps -q --pod $(crictl pods -q --name writer)) cat /cache/note`,
        )
      ).text,
    ).toBe('.:\ncontainers\nvolumes\n\nvolumes:\nkubernetes.io~empty-dir\nkubernetes.io~projected\n82043328\nhello\n');
  });

  it('has the logs of its containers as files, which can be removed', async () => {
    expect(
      (
        await on(
          'worker-1',
          'cd /var/log/pods; ls default_web_*; ls default_web_*/main; tail -n 1 /var/log/containers/web_default_main-*.log',
        )
      ).text,
    ).toMatch(/^main\n0\.log\n2026-01-01T00:00:0\d\.\d{9}Z stderr F .* start worker process \d+\n$/);
    expect(
      (
        await on(
          'worker-1',
          'cd /var/log; rm containers/web_* pods/default_web_*/main/0.log && ls containers/web_* pods/default_web_*/main',
        )
      ).text,
    ).toMatch(
      /^ls: .*web_.*: No such file or directory\npods\/default_web_\S+\/main:\n$|^ls: .*web_.*: No such file or directory\n$/,
    );
    expect(
      (
        await on(
          'worker-1',
          'crictl stop $(crictl ps -q --name main) >/dev/null; sleep 5; ls /var/log/pods/default_web_*/main',
        )
      ).text,
    ).toBe('1.log\n');
    await client.delete(pods, 'default', 'web', { gracePeriodSeconds: 0 }, []);
    expect((await on('worker-1', 'sleep 9; ls /var/log/pods /var/log/containers | grep web')).text).toBe('');
  });

  it('cannot start what has less memory than runc takes', async () => {
    await client.create(
      pods,
      'default',
      {
        metadata: { name: 'tiny' },
        spec: {
          nodeName: 'worker-1',
          restartPolicy: 'Never',
          containers: [
            { name: 'main', image: 'busybox:1.36', command: ['sleep', '9'], resources: { limits: { memory: '1Mi' } } },
          ],
        },
      },
      [],
    );
    await cluster.clock.advance(3_000);
    expect(
      (await client.get<Pod>(pods, 'default', 'tiny')).status!.containerStatuses![0]!.state!.terminated,
    ).toMatchObject({
      reason: 'StartError',
      exitCode: 128,
      message: expect.stringMatching(
        /: unable to start container process: container init was OOM-killed \(memory limit too low\?\)$/,
      ) as string,
    });
  });

  it('says that its host name cannot be changed', async () => {
    expect((await on('worker-1', 'hostname renamed')).text).toContain('changing the host name is not simulated');
    await on('worker-1', 'echo renamed > /etc/hostname; reboot');
    await cluster.clock.advance(60_000);
    expect((await on('worker-1', 'hostname; journalctl | grep "not simulated"')).text).toMatch(
      /^worker-1\n.* the changed host name in \/etc\/hostname is not simulated/,
    );
  });

  it('has the two DROP rules of a healthy node', async () => {
    expect((await on('worker-1', 'iptables-save -t filter | grep DROP')).text.trimEnd().split('\n')).toEqual([
      '-A KUBE-FIREWALL ! -s 127.0.0.0/8 -d 127.0.0.0/8 -m comment --comment "block incoming localnet connections" -m conntrack ! --ctstate RELATED,ESTABLISHED,DNAT -j DROP',
      '-A KUBE-FORWARD -m conntrack --ctstate INVALID -m nfacct --nfacct-name  ct_state_invalid_dropped_pkts -j DROP',
    ]);
  });

  it('shows how packets find a Service, as iptables does', async () => {
    expect(
      (
        await on(
          'worker-1',
          'iptables -t nat -L KUBE-SERVICES -n | head -3; iptables-save -t nat | grep "https cluster IP"; iptables -t nat -L NOPE',
        )
      ).text,
    ).toBe(`Chain KUBE-SERVICES (2 references)
target     prot opt source               destination         
KUBE-SVC-NPX46M4PTMTKRN6Y  tcp  --  0.0.0.0/0            10.96.0.1            /* default/kubernetes:https cluster IP */ tcp dpt:443
-A KUBE-SERVICES -d 10.96.0.1/32 -p tcp -m comment --comment "default/kubernetes:https cluster IP" -m tcp --dport 443 -j KUBE-SVC-NPX46M4PTMTKRN6Y
-A KUBE-SVC-NPX46M4PTMTKRN6Y ! -s 10.244.0.0/16 -d 10.96.0.1/32 -p tcp -m comment --comment "default/kubernetes:https cluster IP" -m tcp --dport 443 -j KUBE-MARK-MASQ
iptables: No chain/target/match by that name.
`);
  });

  it('has the ports and certificates that people look for', async () => {
    expect(
      (
        await on(
          'control-plane',
          "ss -tlnpH | awk '{print $4}' | sort -t: -k2n; curl -s localhost:10248/healthz; curl -sk https://localhost:10259/healthz; kubelet --version",
        )
      ).text,
    ).toBe(
      `127.0.0.1:2379\n172.18.0.2:2379\n0.0.0.0:2380\n127.0.0.1:2381\n0.0.0.0:6443\n127.0.0.1:10248\n0.0.0.0:10250\n127.0.0.1:10257\n127.0.0.1:10259\nokokKubernetes ${INITIAL_RELEASE}\n`,
    );
    const { text } = await on(
      'control-plane',
      'openssl x509 -in /etc/kubernetes/pki/apiserver.crt -noout -text; openssl x509 -noout -subject -enddate < /etc/kubernetes/pki/ca.crt',
    );
    expect(text).toMatch(/^Certificate:\n {4}Data:\n {8}Version: 3 \(0x2\)\n/);
    expect(text).toMatch(/\n {12}X509v3 Subject Alternative Name: \n {16}DNS:[\s\S]*IP Address:10.96.0.1/);
    expect(text).toMatch(/\nsubject=CN = kubernetes\nnotAfter=\w{3} [ \d]\d 00:00:00 2035 GMT\n$/);
    expect(await on('worker-1', 'systemctl stop kubelet; curl -s localhost:10248/healthz')).toEqual({
      text: '',
      code: 7,
    });
  });

  it('starts the kubelet as its files say, again and again until they are right', async () => {
    const wrong = await on(
      'worker-1',
      "sed -i 's/pki.ca.crt/pki\\/WRONG.crt/' /var/lib/kubelet/config.yaml; systemctl restart kubelet; systemctl is-active kubelet; systemctl status kubelet | sed -n '5p;7p'; journalctl -u kubelet | grep -o 'err=.*WRONG.*' | head -1",
    );
    expect(wrong.text).toMatch(
      /^activating\n {5}Active: activating \(auto-restart\) \(Result: exit-code\) since .*\n {4}Process: \d+ ExecStart=\/usr\/bin\/kubelet \$KUBELET_KUBECONFIG_ARGS .*status=1\/FAILURE\)\nerr="failed to construct kubelet dependencies: unable to load client CA file \/etc\/kubernetes\/pki\/WRONG.crt: open \/etc\/kubernetes\/pki\/WRONG.crt: no such file or directory"\n$/,
    );
    await cluster.clock.advance(50_000);
    expect(await ready('worker-1')).toBe('Unknown');
    await on('worker-1', "sed -i 's/WRONG.crt/ca.crt/' /var/lib/kubelet/config.yaml");
    expect(await ready('worker-1')).toBe('True');
  });

  it('starts the kubelet from another path or against another port only as well as that goes', async () => {
    const drop = '/etc/systemd/system/kubelet.service.d/10-kubeadm.conf';
    expect(
      (
        await on(
          'worker-1',
          `sed -i 's#=/usr/bin/kubelet#=/usr/local/bin/kubelet#' ${drop}; systemctl restart kubelet 2>&1 | cut -c1-30; systemctl is-active kubelet; systemctl daemon-reload; systemctl restart kubelet; journalctl -u kubelet -n 3 | grep -c 203/EXEC`,
        )
      ).text,
    ).toBe('Warning: The unit file, source\nactive\n1\n');
    expect(
      (
        await on(
          'worker-1',
          `sed -i 's#/local/bin#/bin#' ${drop}; sed -i s/6443/6553/ /etc/kubernetes/kubelet.conf; systemctl daemon-reload; systemctl restart kubelet; systemctl is-active kubelet; journalctl -u kubelet | grep -c 'Unable to register node.*:6553: connect: connection refused'`,
        )
      ).text,
    ).toBe('active\n1\n');
    await cluster.clock.advance(50_000);
    expect(await ready('worker-1')).toBe('Unknown');
    await on('worker-1', 'sed -i s/6553/6443/ /etc/kubernetes/kubelet.conf; systemctl restart kubelet');
    expect(await ready('worker-1')).toBe('True');
  });

  it('says that the runtime is down when it is', async () => {
    expect((await on('worker-1', 'systemctl stop containerd; crictl ps')).text).toMatch(
      /^FATA\[0000\] validate service connection: .*code = Unavailable/,
    );
    await cluster.clock.advance(45_000);
    expect(await ready('worker-1')).toBe('False');
  });

  it('runs static Pods from files, and says what is wrong with one', async () => {
    await on(
      'worker-1',
      'printf "apiVersion: v1\\nkind: Pod\\nmetadata: {name: s}\\nspec: {containers: [{name: c, image: nginx:1.27}]}\\n" > /etc/kubernetes/manifests/s.yaml; echo "kind: [" > /etc/kubernetes/manifests/bad.yaml',
    );
    expect(await phase('s-worker-1')).toBe('Running');
    expect((await on('worker-1', 'journalctl -u kubelet | grep "Could not process manifest"')).text).toContain(
      'path="/etc/kubernetes/manifests/bad.yaml"',
    );
    await on('worker-1', 'rm /etc/kubernetes/manifests/s.yaml');
    await cluster.clock.advance(5_000);
    expect(await phase('s-worker-1')).toBeUndefined();
  });

  it('takes the scheduler away with its manifest and brings it back', async () => {
    await on('control-plane', 'mv /etc/kubernetes/manifests/kube-scheduler.yaml /tmp/');
    expect(cluster.scheduler.running).toBe(false);
    await client.create(
      pods,
      'default',
      { metadata: { name: 'late' }, spec: { containers: [{ name: 'main', image: 'nginx:1.27' }] } },
      [],
    );
    await cluster.clock.advance(5_000);
    expect(await phase('late')).toBe('Pending');
    await on('control-plane', 'mv /tmp/kube-scheduler.yaml /etc/kubernetes/manifests/');
    await cluster.clock.advance(30_000);
    expect(cluster.scheduler.running).toBe(true);
    expect(await phase('late')).toBe('Running');
  });

  it('is entered from a Pod: chroot, nsenter and the processes of all', async () => {
    const spec = {
      nodeName: 'worker-1',
      hostPID: true,
      hostNetwork: true,
      containers: [
        {
          name: 'main',
          image: 'busybox:1.36',
          command: ['sleep', '1d'],
          securityContext: { privileged: true },
          volumeMounts: [{ name: 'root', mountPath: '/host' }],
        },
      ],
      volumes: [{ name: 'root', hostPath: { path: '/' } }],
    };
    await client.create(pods, 'default', { metadata: { name: 'debug' }, spec }, []);
    await cluster.clock.advance(5_000);
    const within = async (line: string): Promise<string> =>
      (
        await on(
          'worker-1',
          `crictl exec $(crictl ps -q --name main --pod $(crictl pods -q --name debug)) sh -c '${line}'`,
        )
      ).text;
    expect(await within('chroot /host cat /etc/hostname; chroot /host crictl ps | grep -c Running')).toBe(
      'worker-1\n2\n',
    );
    expect(await within('nsenter -t 1 -m -- cat /etc/hostname')).toBe('worker-1\n');
    expect(
      await within(
        'ps | grep "[n]ginx: master" | wc -l; p=$(pidof kubelet); tr "\\0" " " < /proc/$p/cmdline | cut -d" " -f1',
      ),
    ).toBe('1\n/usr/bin/kubelet\n');
    expect(await within('p=$(pgrep -o nginx); ls /proc/$p/root/etc/nginx/conf.d; kill -9 $p')).toBe('default.conf\n');
    await cluster.clock.advance(5_000);
    expect((await client.get<Pod>(pods, 'default', 'web')).status!.containerStatuses![0]!.restartCount).toBe(1);
  });
});

describe("etcdctl in the database's container", () => {
  it('lists members, reads keys and saves a snapshot, but only with certificates', async () => {
    const inside = (line: string): Promise<{ text: string; code: number }> =>
      on('control-plane', `crictl exec $(crictl ps -q --name etcd) etcdctl ${line}`);
    const trusted =
      '--endpoints=https://127.0.0.1:2379 --cacert=/etc/kubernetes/pki/etcd/ca.crt --cert=/etc/kubernetes/pki/etcd/server.crt --key=/etc/kubernetes/pki/etcd/server.key';
    expect((await inside(`${trusted} member list`)).text).toMatch(
      /^[0-9a-f]+, started, control-plane, https:\/\/172.18.0.2:2380, https:\/\/172.18.0.2:2379, false\n$/,
    );
    expect((await inside(`${trusted} get /registry/pods/default --prefix --keys-only`)).text).toBe(
      '/registry/pods/default/web\n\n',
    );
    expect((await inside(`${trusted} snapshot save /var/lib/etcd/backup.db`)).text).toContain(
      'Snapshot saved at /var/lib/etcd/backup.db\n',
    );
    expect((await on('control-plane', 'head -c 12 /var/lib/etcd/backup.db')).text).toBe('{"revision":');
    expect(await inside('member list')).toMatchObject({
      code: 1,
      text: expect.stringContaining('Error: context deadline exceeded') as string,
    });
  });
});
