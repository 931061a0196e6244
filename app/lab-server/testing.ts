import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { RealClock } from '../base/clock/index.ts';
import type { Diagnosis } from '../contracts/explain/diagnosis.ts';
import { HEAD_START_MS } from '../grading/settle.ts';
import { ClusterTemplates } from '../sim/assembly/cluster-templates.ts';
import { SimProvider } from '../sim/provider/sim-provider.ts';
import type { LabContext } from './command.ts';
import { runLabCommand, standaloneContext } from './lab-command.ts';

export interface Manifest {
  readonly kind: string;
  readonly metadata: { readonly name: string; readonly [field: string]: unknown };
  readonly [field: string]: unknown;
}

/** For `expect.poll`: watch events reach the object cache over a real socket. */
export const DELIVERY = { timeout: 10_000 };

const TEMPLATES = new ClusterTemplates(new RealClock(), 1);

/** A simulated cluster with all add-ons, and the `lab` command against it. */
export class TestLab {
  readonly folder = mkdtempSync(path.join(tmpdir(), 'orrery-lab-'));
  readonly cluster: SimProvider;
  context!: LabContext;

  private constructor(workers: number, setup?: Setup, templates?: ClusterTemplates) {
    const kubeconfigPath = path.join(this.folder, 'kubeconfig');
    this.cluster = new SimProvider({ kubeconfigPath, workers, setup, templates, seed: 1, clock: new RealClock() });
  }

  static start(workers = 2, setup?: Setup): Promise<TestLab> {
    return new TestLab(workers, setup).#started(30);
  }

  /** As the app does it, without an install. For a file in which each test needs a cluster of its own. */
  static fromTemplate(workers = 2, setup?: Setup): Promise<TestLab> {
    return new TestLab(workers, setup, TEMPLATES).#started(HEAD_START_MS / 1000);
  }

  async #started(seconds: number): Promise<TestLab> {
    await this.cluster.start({ report() {} }, new AbortController().signal);
    await this.advance(seconds);
    this.context = standaloneContext(this.cluster);
    await this.context.explanations.objects.sync();
    return this;
  }

  advance(seconds: number): Promise<void> {
    return this.cluster.capability('time').advance(seconds * 1000);
  }

  /** Applies objects in a namespace, which is created if needed. */
  async apply(namespace: string, ...manifests: Manifest[]): Promise<void> {
    const { client } = this.cluster;
    for (const one of [manifest('Namespace', namespace), manifest('ServiceAccount', 'default'), ...manifests]) {
      const { namespaced, ...ref } = await client.resolveKind(undefined, one.kind);
      const apiVersion = ref.group ? `${ref.group}/${ref.version}` : ref.version;
      await client.apply({ ...ref, namespace: namespaced ? namespace : undefined }, one.metadata.name, {
        apiVersion,
        ...one,
      });
    }
  }

  async run(line: string): Promise<string> {
    return (await runLabCommand(line.split(' '), this.context)).output;
  }

  async why(target: string): Promise<Diagnosis> {
    const output = await this.run(`why ${target} --json`);
    if (!output.startsWith('{')) throw new Error(output);
    return JSON.parse(output) as Diagnosis;
  }

  /** The root cause of a fault; for any other verdict, that verdict. */
  async rootCause(target: string): Promise<string | undefined> {
    const { verdict, causes } = await this.why(target);
    return verdict === 'broken' ? causes.at(-1)?.summary : verdict;
  }

  async close(): Promise<void> {
    this.context.explanations.dispose();
    await this.cluster[Symbol.asyncDispose]();
    rmSync(this.folder, { recursive: true });
  }
}

type Setup = ConstructorParameters<typeof SimProvider>[0]['setup'];

export function manifest(kind: string, name: string, fields: object = {}): Manifest {
  return { kind, metadata: { name }, ...fields };
}

export function podSpec(container: object = {}, spec: object = {}): object {
  return { containers: [{ name: 'app', image: 'nginx:1.27', ...container }], ...spec };
}

export function script(text: string): object {
  return { image: 'busybox:1.36', command: ['sh', '-c', text] };
}

/** Deployment `web`, whose Pods have the label app=web. */
export function deployment(container: object = {}, pod: object = {}, spec: object = {}): Manifest {
  const labels = { app: 'web' };
  const template = { metadata: { labels }, spec: podSpec(container, pod) };
  return manifest('Deployment', 'web', { spec: { selector: { matchLabels: labels }, template, ...spec } });
}

export function service(spec: object = {}): Manifest {
  return manifest('Service', 'web', { spec: { selector: { app: 'web' }, ports: [{ port: 80 }], ...spec } });
}

export function ingress(port = 80, spec: object = {}): Manifest {
  const paths = [{ path: '/', pathType: 'Prefix', backend: { service: { name: 'web', port: { number: port } } } }];
  return manifest('Ingress', 'web', { spec: { rules: [{ host: 'web.example', http: { paths } }], ...spec } });
}

export function denyAll(policyType: 'Ingress' | 'Egress'): Manifest {
  return manifest('NetworkPolicy', 'deny', { spec: { podSelector: {}, policyTypes: [policyType] } });
}
