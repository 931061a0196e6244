import { RawClient, type RawAnswer, type RawRequest } from '../client.ts';
import type { Json } from '../facts.ts';

const AS_ADMIN = { 'impersonate-user': 'admin', 'impersonate-group': 'system:masters' };
const MERGE_PATCH = 'application/merge-patch+json';

/** A client for a real cluster. It remembers what it creates, and deletes only that. */
export class RecordingClient extends RawClient {
  /** A real server retries an eviction whose precondition fails for ten seconds before it answers. */
  protected override readonly timeoutMs = 60_000;
  #created: string[] = [];
  #isInterrupted = false;
  #isRemoving = false;

  /** From now on it sends only the requests of `removeAll`. One that is under way is answered and remembered. */
  interrupt(): void {
    this.#isInterrupted = true;
  }

  /** The administrator has the same name and group in every recording, whatever the kubeconfig calls it. */
  override async send(request: RawRequest): Promise<RawAnswer> {
    if (this.#isInterrupted && !this.#isRemoving) throw new Error('Interrupted.');
    const namesUser = request.as ?? Object.keys(request.headers ?? {}).find((name) => name.startsWith('impersonate-'));
    const answer = await super.send(namesUser ? request : { ...request, headers: { ...AS_ADMIN, ...request.headers } });
    if (answer.code === 0) throw new Error(`${request.method} ${request.path} got no answer: ${answer.text}`);
    const { name, uid } = (answer.json?.['metadata'] ?? {}) as { name?: string; uid?: string };
    if (answer.code === 201 && name && uid && !request.path.includes('dryRun=All')) {
      const at = request.path.split('?')[0]!;
      this.#created.push(request.method === 'POST' ? `${at}/${name}` : at);
    }
    return answer;
  }

  /** Fails unless the server accepts the request. */
  async accepted(request: RawRequest): Promise<Json> {
    const { code, text, json = {} } = await this.send(request);
    if (code >= 300) throw new Error(`${request.method} ${request.path} was refused with ${code}: ${text}`);
    return json;
  }

  get(path: string, accept?: string): Promise<Json> {
    return this.accepted({ method: 'GET', path, ...(accept ? { accept } : {}) });
  }

  post(path: string, body: unknown): Promise<RawAnswer> {
    return this.send({ method: 'POST', path, contentType: 'application/json', body });
  }

  /** Returns when Pods can be created in it. */
  async createNamespace(name: string): Promise<void> {
    const body = { metadata: { name } };
    await this.accepted({ method: 'POST', path: '/api/v1/namespaces', contentType: 'application/json', body });
    await this.waitFor(`/api/v1/namespaces/${name}/serviceaccounts/default`, 200);
  }

  async waitFor(path: string, code: 200 | 404): Promise<void> {
    for (let turn = 0; turn < 600; turn++) {
      if ((await this.send({ method: 'GET', path })).code === code) return;
      await this.pause(200);
    }
    throw new Error(`${path} has not ${code === 200 ? 'appeared' : 'gone'} after two minutes.`);
  }

  /** Deletes one object that it created, without waiting for a kubelet or a finalizer. */
  async remove(path: string): Promise<void> {
    const { json } = await this.send({ method: 'DELETE', path: `${path}?gracePeriodSeconds=0` });
    // The finalizer of a definition deletes its objects, which would otherwise stay in etcd.
    if (json?.['metadata']?.finalizers && json['kind'] !== 'CustomResourceDefinition')
      await this.send({ method: 'PATCH', path, contentType: MERGE_PATCH, body: { metadata: { finalizers: null } } });
  }

  async removeAll(): Promise<void> {
    const paths = [...new Set(this.#created.reverse())];
    this.#created = [];
    this.#isRemoving = true;
    try {
      for (const path of paths) await this.remove(path);
      for (const path of paths) await this.waitFor(path, 404);
    } finally {
      this.#isRemoving = false;
    }
  }
}
