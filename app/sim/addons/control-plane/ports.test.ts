// What the survey of the components does not ask of their ports, because the kind rig cannot answer it.
import { describe, expect, it } from 'vitest';
import { ClusterBench } from '../../testing.ts';
import { typeOnNode } from './testing.ts';

const CREDENTIALS = `cd /etc/kubernetes
pem() { grep client-$2-data $1.conf | awk '{print $2}' | base64 -d; }
as() { pem $1 certificate > /root/crt; pem $1 key > /root/key; curl -sSk --cert /root/crt --key /root/key $2; }
etcd() { curl -s --cacert pki/etcd/ca.crt --cert pki/etcd/server.crt --key pki/etcd/server.key https://$1; }`;

describe('one control plane node', () => {
  const bench = new ClusterBench({ workers: 1, addons: ['kube-proxy'] });
  const ask = (line: string) => typeOnNode(bench.cluster, `${CREDENTIALS}\n${line}`, 0, 1_000);

  it('says of a real path that it is not simulated', async () => {
    for (const line of [
      'etcd localhost:2379/v3/kv/range',
      'as admin https://localhost:10259/configz',
      'as admin https://localhost:10257/debug/pprof/heap',
      'as admin https://localhost:10250/metrics/cadvisor',
      'curl -s localhost:10249/configz',
    ])
      expect(await ask(line), line).toMatch(/^The path \S+ of .* is not simulated/);
  });

  it("shows the scheduler's queues to those whom RBAC allows", async () => {
    await bench.run('huge', {}, { resources: { requests: { cpu: '900' } } });
    await bench.pass(5);
    expect(await ask('as admin https://localhost:10259/metrics')).toContain('pending_pods{queue="unschedulable"} 1\n');
    expect(await ask('as controller-manager https://localhost:10259/metrics')).toContain('cannot get path');
  });

  it('reports an alarm of etcd, unless it is excluded', async () => {
    bench.cluster.etcd.alarm = 'NOSPACE';
    expect(await ask('curl -s localhost:2381/health')).toBe('{"health":"false","reason":"ALARM NOSPACE"}\n');
    expect(await ask('curl -s localhost:2381/health?exclude=NOSPACE')).toContain('"true"');
  });
});

describe('three control plane nodes', () => {
  const bench = new ClusterBench({ workers: 0, controlPlanes: 3 });
  const ask = (line: string) => typeOnNode(bench.cluster, `${CREDENTIALS}\n${line}`, 0, 1_000);

  it('has a member of etcd that lives without a quorum, but is neither healthy nor ready', async () => {
    expect(await ask('etcd control-plane-2:2379/health')).toContain('"true"');
    for (const node of ['control-plane-2', 'control-plane-3']) bench.cluster.machines.setPower(node, false);
    await bench.pass(10);
    expect(await ask('curl -s localhost:2381/livez')).toBe('ok\n');
    expect(await ask('curl -s localhost:2381/readyz')).toContain('[-]linearizable_read failed');
    expect(await ask('etcd localhost:2379/health')).toContain('RAFT NO LEADER');
    expect(await ask('curl -s localhost:2381/metrics')).toContain('\netcd_server_has_leader 0\n');
  });
});
