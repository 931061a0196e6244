import { execFile, spawnSync } from 'node:child_process';
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { promisify } from 'node:util';
import { defaultTools } from '../cluster/git.ts';
import { manifest, type TestLab } from './testing.ts';

export const hasGit = spawnSync('git', ['--version']).status === 0;
export const FLUX_SHAPE = { addons: ['flux'], cloud: false, storage: false };

export const configMap = (name: string, value = 'one', metadata = {}): object => ({
  apiVersion: 'v1',
  kind: 'ConfigMap',
  metadata: { name, ...metadata },
  data: { value },
});

/** A working copy, and a namespace with a GitRepository and a Kustomization, all of one name. */
export class TestRepository {
  readonly folder: string;
  readonly #lab: TestLab;
  readonly #name: string;

  constructor(lab: TestLab, name: string) {
    this.#lab = lab;
    this.#name = name;
    this.folder = path.join(lab.folder, name);
  }

  async start(files: Record<string, object | string>, spec = {}): Promise<this> {
    await this.#lab.cluster.capability('git').connect(this.#name, this.folder);
    await this.push(files, 0);
    await this.configure(spec);
    return this;
  }

  async configure(spec = {}, sourceSpec = {}): Promise<void> {
    const name = this.#name;
    const { url } = this.#lab.cluster.capability('git').locate(name);
    const sourceRef = { kind: 'GitRepository', name };
    await this.#lab.apply(
      name,
      manifest('GitRepository', name, { spec: { url, interval: '20s', ref: { branch: 'main' }, ...sourceSpec } }),
      manifest('Kustomization', name, {
        spec: { sourceRef, interval: '1m', prune: true, targetNamespace: name, ...spec },
      }),
    );
    await this.#lab.advance(1);
  }

  /** `null` deletes a file. */
  write(files: Record<string, object | string | null>): void {
    for (const [name, content] of Object.entries(files)) {
      const file = path.join(this.folder, name);
      mkdirSync(path.dirname(file), { recursive: true });
      if (content === null) rmSync(file);
      else
        writeFileSync(
          file,
          typeof content === 'string' || content instanceof Buffer ? content : JSON.stringify(content),
        );
    }
  }

  /** @returns the commit */
  async push(files: Record<string, object | string | null>, waitSeconds = 21): Promise<string> {
    this.write(files);
    for (const line of ['add --all', 'commit -m Change', 'push --force']) await this.git(line);
    await this.#lab.advance(waitSeconds);
    return this.git('rev-parse HEAD');
  }

  git(line: string): Promise<string> {
    return this.run('git', line);
  }

  kubectl(line: string): Promise<string> {
    return this.run(path.join(defaultTools(), 'kubectl'), `-n ${this.#name} ${line}`);
  }

  async run(program: string, line: string): Promise<string> {
    const env = { PATH: process.env['PATH'], HOME: this.#lab.folder, KUBECONFIG: this.#lab.cluster.kubeconfigPath };
    const { stdout, stderr } = await promisify(execFile)(program, line.split(' '), { cwd: this.folder, env });
    return (stdout + stderr).trim();
  }

  async get<T = { data: object }>(kind: string, name = this.#name): Promise<T | undefined> {
    const { client } = this.#lab.cluster;
    return client.get<T>({ ...(await client.resolveKind(undefined, kind)), namespace: this.#name }, name);
  }

  /** The Ready condition, as `Reason: message`. */
  async ready(kind = 'Kustomization'): Promise<string> {
    const object = await this.get<{ status: { conditions?: Record<string, string>[] } }>(kind);
    const { reason, message } = object?.status.conditions?.find(({ type }) => type === 'Ready') ?? {};
    return `${reason}: ${message}`;
  }
}
