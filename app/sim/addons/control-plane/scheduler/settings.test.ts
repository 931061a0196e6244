import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { configMaps, leases, pods } from '../../../client/resource-types.ts';
import { ClusterBench } from '../../../testing.ts';
import { applyManifests } from '../../index.ts';
import { CommandFlags } from '../../../settings/command-flags.ts';
import { SCHEDULER_FLAGS } from '../../../settings/flags/kube-scheduler.ts';
import { typeOnNode } from '../testing.ts';
import { decodeConfiguration } from './file.ts';
import { settingsOf } from './settings.ts';
import { INITIAL_RELEASE } from '../../../../contracts/kubernetes.ts';

const refusals = JSON.parse(readFileSync(new URL('refusals.json', import.meta.url), 'utf8')) as {
  file?: string;
  body?: string;
  refusal: string;
}[];
const HEAD = 'apiVersion: kubescheduler.config.k8s.io/v1\nkind: KubeSchedulerConfiguration\n';

// Recorded from a real kube-scheduler v1.34.3; without a refusal it started.
it.each(refusals)('answers file %# as a real one did: $refusal', ({ file, body, refusal }) => {
  const start = (): unknown =>
    settingsOf(decodeConfiguration(file ?? HEAD + body), new CommandFlags(['kube-scheduler'], SCHEDULER_FLAGS));
  if (refusal === '') expect(start).not.toThrow();
  else expect(start).toThrow(expect.objectContaining({ message: refusal }));
});

describe('in a cluster', () => {
  const bench = new ClusterBench();
  const nodeOf = async (name: string): Promise<string | undefined> => (await bench.pod(name)).spec!.nodeName;
  const fit = (schedulerName: string, scoringStrategy: object): object => ({
    schedulerName,
    plugins: { score: { disabled: [{ name: '*' }], enabled: [{ name: 'NodeResourcesFit' }] } },
    pluginConfig: [{ name: 'NodeResourcesFit', args: { scoringStrategy } }],
  });

  it('places each Pod by the profile that it names, once the file is mounted', async () => {
    const profiles = [
      fit('spread', { type: 'LeastAllocated' }),
      fit('pack', { type: 'MostAllocated' }),
      fit('ratio', {
        type: 'RequestedToCapacityRatio',
        requestedToCapacityRatio: {
          shape: [
            { utilization: 0, score: 0 },
            { utilization: 100, score: 10 },
          ],
        },
      }),
      { schedulerName: 'rude', plugins: { multiPoint: { disabled: [{ name: 'TaintToleration' }] } } },
    ];
    await typeOnNode(
      bench.cluster,
      `echo '${HEAD}clientConnection: {kubeconfig: /etc/kubernetes/scheduler.conf}\nprofiles: ${JSON.stringify(profiles)}' > /etc/kubernetes/profiles.yaml`,
    );
    await bench.addFlags('kube-scheduler', '--config=/etc/kubernetes/profiles.yaml');
    expect(await bench.logOf('kube-scheduler')).toContain(
      'open /etc/kubernetes/profiles.yaml: no such file or directory',
    );
    await typeOnNode(
      bench.cluster,
      `sed -i 's#ath: /etc/kubernetes/scheduler.conf#ath: /etc/kubernetes#; s/FileOrCreate/Directory/' /etc/kubernetes/manifests/kube-scheduler.yaml`,
    );
    await bench.run('large', { nodeName: 'worker-1' }, { resources: { requests: { cpu: '2', memory: '4Gi' } } });
    await bench.pass(40);
    for (const name of ['spread', 'pack', 'ratio', 'default-scheduler']) await bench.run(name, { schedulerName: name });
    await bench.run('rude', { schedulerName: 'rude', nodeSelector: { 'kubernetes.io/hostname': 'control-plane' } });
    await bench.pass(1);
    await bench.reopen();
    await bench.pass(5);
    expect(await Promise.all(['spread', 'pack', 'ratio', 'rude', 'default-scheduler'].map(nodeOf))).toEqual([
      'worker-2',
      'worker-1',
      'worker-1',
      'control-plane',
      undefined,
    ]);
  });

  async function allowServiceAccount(): Promise<void> {
    await applyManifests(bench.cluster.adminTransport(), [
      {
        apiVersion: 'rbac.authorization.k8s.io/v1',
        kind: 'ClusterRoleBinding',
        metadata: { name: 'second' },
        roleRef: { kind: 'ClusterRole', name: 'cluster-admin' },
        subjects: [{ kind: 'ServiceAccount', name: 'default', namespace: 'default' }],
      },
    ]);
  }

  it('runs a second scheduler in a Pod, with the rights of its service account and a Lease of its own', async () => {
    await bench.client.create(
      configMaps,
      'default',
      {
        metadata: { name: 'second' },
        data: { file: `${HEAD}profiles: [{schedulerName: second}]\nleaderElection: {resourceName: second}` },
      },
      [],
    );
    await bench.run(
      'second',
      { nodeName: 'worker-1', volumes: [{ name: 'files', configMap: { name: 'second' } }] },
      {
        image: `registry.k8s.io/kube-scheduler:${INITIAL_RELEASE}`,
        command: ['kube-scheduler', '--config=/files/file'],
        volumeMounts: [{ name: 'files', mountPath: '/files' }],
      },
    );
    await bench.run('web', { schedulerName: 'second' });
    await bench.pass(20);
    expect(await nodeOf('web')).toBeUndefined();
    expect(await bench.logOf('second', 1)).toMatch(
      /Error retrieving lease lock.*system:serviceaccount:default:default.*cannot get resource/,
    );
    await allowServiceAccount();
    await bench.pass(10);
    expect(await nodeOf('web')).toMatch(/^worker-/);
    expect((await bench.client.get(leases, 'kube-system', 'second')).spec!.holderIdentity).toMatch(/^second_/);
  });

  it('lets a scheduler in a Pod take the Lease and place Pods while the first is stopped', async () => {
    await allowServiceAccount();
    const image = `registry.k8s.io/kube-scheduler:${INITIAL_RELEASE}`;
    await bench.run('second', {}, { image, command: ['kube-scheduler'] });
    await bench.pass(15);
    bench.cluster.component('kube-scheduler')!.stop();
    await bench.run('web');
    await bench.pass(30);
    expect((await bench.pod('web')).status!.phase).toBe('Running');
    expect((await bench.client.get(leases, 'kube-system', 'kube-scheduler')).spec!.holderIdentity).toMatch(/^second_/);
  });

  it.each(['kube-scheduler', 'kube-controller-manager', 'kube-apiserver'])(
    'leaves %s alone when a Pod with its image comes and goes',
    async (part) => {
      await bench.run('other', {}, { image: `registry.k8s.io/${part}:${INITIAL_RELEASE}`, command: [part] });
      await bench.pass(15);
      await bench.client.delete(pods, 'default', 'other', undefined, []);
      await bench.pass(35);
      expect(bench.cluster.component(part)!.running).toBe(true);
    },
  );
});
