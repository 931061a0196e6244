import { execFile, type ExecFileException } from 'node:child_process';
import { existsSync } from 'node:fs';
import path from 'node:path';
import { promisify } from 'node:util';
import { Enclosure } from '../../base/real-programs/enclosure.ts';
import { PrivateFolder } from '../../base/real-programs/private-folder.ts';
import { sandboxOf, type Argv } from '../../base/real-programs/sandbox.ts';
import { readYamlDocuments } from '../../base/yaml/read-yaml.ts';
import type { KubeObject } from '../../contracts/k8s/index.ts';
import { FluxError, type BuildOptions } from '../git.ts';
import { buildFailure, buildInputs } from './build-inputs.ts';
import { withAllDocuments } from './utf16-manifests.ts';

const LIMITS = { timeout: 20_000, maxBuffer: 4 * 1024 * 1024, killSignal: 'SIGKILL' } as const;
const ROOT = '/repository';
const NO_SERVER = {
  'current-context': 'none',
  contexts: [{ name: 'none', context: { cluster: 'none' } }],
  clusters: [{ name: 'none', cluster: { server: 'unreachable://server' } }],
};

/** Runs the bundled Kustomize in the same enclosure as a node's kubectl, and with no server. */
export class Renderer {
  readonly #kubectl: string;
  readonly #enclosure = new Enclosure(sandboxOf(process.platform));

  constructor(tools: string) {
    this.#kubectl = path.join(tools, process.platform === 'win32' ? 'kubectl.exe' : 'kubectl');
  }

  async render(files: ReadonlyMap<string, Buffer>, options: BuildOptions): Promise<KubeObject[]> {
    const { folder, inputs } = buildInputs(files, options);
    if (!existsSync(this.#kubectl))
      throw new Error(`${this.#kubectl} is missing. Start the Orrery app once to install it.`);
    const run = new PrivateFolder(this.#enclosure.folder);
    try {
      run.add({ path: '/config', data: btoa(JSON.stringify(NO_SERVER)), isKubeconfig: true });
      for (const [file, bytes] of inputs)
        run.add({ path: `${ROOT}/${file}`, data: withAllDocuments(file, bytes, options.warn).toString('base64') });
      return readYamlDocuments(await this.#kustomize(run, run.pathOf(path.posix.join(ROOT, folder)))) as KubeObject[];
    } finally {
      run.remove();
    }
  }

  dispose(): void {
    this.#enclosure.dispose();
  }

  async #kustomize(run: PrivateFolder, cwd: string): Promise<string> {
    const env = await this.#enclosure.environment(run, ['/config']);
    const sandbox = await this.#enclosure.sandbox('kubectl', this.#kubectl, false);
    // Flux lets a kustomization name any file of its repository. `buildInputs` has refused all others.
    const argv: Argv = [this.#kubectl, 'kustomize', '--load-restrictor=LoadRestrictionsNone', '.'];
    const [command, ...args] = sandbox?.(argv, cwd) ?? argv;
    try {
      return (await promisify(execFile)(command, args, { cwd, env, windowsHide: true, ...LIMITS })).stdout;
    } catch (error) {
      const { code, killed, stderr = '' } = error as ExecFileException;
      if (killed || code === 'ERR_CHILD_PROCESS_STDIO_MAXBUFFER') {
        const what = 'a build of more than 20 seconds or 4 MiB';
        const remedy = 'If it is too large, split it. If this computer was only busy, push a new commit to try again.';
        throw FluxError.notSimulated({ kind: 'limit', what, remedy }, 'BuildFailed');
      }
      if (code !== 1) throw error;
      const message = String(run.withoutRoot(Buffer.from(stderr)));
      throw buildFailure(message.replace(/^(# Warning.*|error: )/gm, '').trim());
    }
  }
}
