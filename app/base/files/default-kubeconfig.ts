import { existsSync } from 'node:fs';
import { homedir } from 'node:os';
import path from 'node:path';

/**
 * The file that kubectl reads without $KUBECONFIG.
 * Windows has three candidates for the home folder, and client-go takes the first that holds a kubeconfig.
 */
export function defaultKubeconfig(environment: Readonly<Record<string, string | undefined>>, platform: string): string {
  const { HOME, HOMEDRIVE, HOMEPATH, USERPROFILE } = environment;
  const fileIn = (home: string): string => path.join(home, '.kube', 'config');
  if (platform !== 'win32') return fileIn(HOME ?? homedir());
  const homeOnDrive = HOMEDRIVE && HOMEPATH && HOMEDRIVE + HOMEPATH;
  const home = [HOME, homeOnDrive, USERPROFILE].find((folder) => folder && existsSync(fileIn(folder)));
  return fileIn(home || HOME || USERPROFILE || homeOnDrive || homedir());
}
