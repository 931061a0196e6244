// Runs a bundled program on copies of the learner's files, with no shell, no cluster and an empty PATH.
import { execFile } from 'node:child_process';
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { promisify } from 'node:util';
import { missingProgram, type RealProgramName } from '../base/real-programs/protocol.ts';
import type { CheckContext } from './checks/check.ts';

const TIMEOUT_MS = 30_000;
/** From this file, and from the bundles in `out/hosts`. */
const CHECKOUT_TOOLS = '../../.cache/tools';

/** What the program printed, or its message if it refused the files. */
export async function runOnCopies(
  program: RealProgramName,
  argumentsIn: (root: string) => readonly string[],
  files: Iterable<readonly [name: string, text: string]>,
  { tools = path.join(import.meta.dirname, CHECKOUT_TOOLS), signal }: Pick<CheckContext, 'tools' | 'signal'>,
): Promise<{ output: string } | { refusal: string }> {
  const root = await mkdtemp(path.join(tmpdir(), 'orrery-render-'));
  try {
    for (const [name, text] of files) {
      await mkdir(path.dirname(path.join(root, name)), { recursive: true });
      await writeFile(path.join(root, name), text);
    }
    const file = path.resolve(tools, process.platform === 'win32' ? `${program}.exe` : program);
    const env = { PATH: '', HOME: root, KUBECONFIG: path.join(root, '.none'), KUBERC: 'off', HELM_NO_PLUGINS: '1' };
    const options = { cwd: root, env, signal, timeout: TIMEOUT_MS, windowsHide: true };
    const { stdout } = await promisify(execFile)(file, argumentsIn(root), options);
    return { output: stdout };
  } catch (error) {
    const { code, stderr = '' } = error as { code?: unknown; stderr?: string };
    if (code === 1) return { refusal: stderr };
    if (code === 'ENOENT') throw new Error(missingProgram(program), { cause: error });
    throw error;
  } finally {
    await rm(root, { recursive: true, force: true, maxRetries: 3 });
  }
}
