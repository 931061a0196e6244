import { logfmt, type Fields, type LogEntry } from '../../machinery/logging/formats.ts';
import { Log } from '../../machinery/logging/log.ts';
import { CONTAINERD_VERSION, type ContainerStatus, type PodSandboxConfig } from '../cri.ts';
import type { Container } from './container.ts';

/** containerd's lines: one for each call that changes something, where the real one has two or more. */
export class RuntimeLog extends Log {
  constructor() {
    super(logfmt);
  }

  /** @param warnings about its configuration */
  starting(warnings: readonly LogEntry[]): void {
    this.#say('starting containerd', { version: `v${CONTAINERD_VERSION}` });
    for (const warning of warnings) this.write(warning);
    this.#say('serving...', { address: '/run/containerd/containerd.sock' });
    this.#say('containerd successfully booted');
  }

  stopping(): void {
    this.#say('Stop CRI service');
  }

  ranSandbox({ podName, podUid, podNamespace }: PodSandboxConfig, id: string): void {
    const metadata = `name:"${podName}" uid:"${podUid}" namespace:"${podNamespace}"`;
    this.#say(`RunPodSandbox for ${metadata} returns sandbox id "${id}"`);
  }

  createdContainer({ id, podSandboxId, config: { name, attempt } }: Container): void {
    const metadata = `name:"${name}"${attempt > 0 ? ` attempt:${attempt}` : ''}`;
    this.#say(`CreateContainer within sandbox "${podSandboxId}" for ${metadata} returns container id "${id}"`);
  }

  stoppingContainer(id: string, timeoutSeconds: number): void {
    this.#say(`StopContainer for "${id}" with timeout ${timeoutSeconds} (s)`);
  }

  exited({ id, exitCode }: ContainerStatus): void {
    this.#say(`received container exit event container_id:"${id}"${exitCode ? ` exit_status:${exitCode}` : ''}`);
  }

  succeeded(call: string, id: string): void {
    this.#say(`${call} for "${id}" returns successfully`);
  }

  failed(call: string, id: string, error: unknown): void {
    this.error('', `${call} for "${id}" failed`, { error });
  }

  pulled(image: string, reference: string): void {
    this.#say(`PullImage "${image}" returns image reference "${reference}"`);
  }

  pullFailed(image: string, error: unknown): void {
    this.error('', `PullImage "${image}" failed`, { error });
  }

  #say(message: string, fields?: Fields): void {
    this.info('', message, fields);
  }
}
