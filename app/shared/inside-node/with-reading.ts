import type { Architecture } from '../../contracts/explain/architecture.ts';
import { proxyName, readingOf } from '../diagram/architecture.ts';
import type { NodeScene } from './scene.ts';
import { failed, good, quiet, type Actor } from './words.ts';

const WORDS = { working: good, failing: failed, unknown: quiet };

/** A context's machines cannot be read, so their components get the names and states that they have on the map. */
export function withReading(scene: NodeScene, node: string, architecture: Architecture | undefined): NodeScene {
  if (!architecture || scene.part === 'setup') return scene;
  const actorOf = (component: string): Actor => {
    const { state = 'unknown', brief = 'state unknown' } = readingOf(`${component}/${node}`, architecture) ?? {};
    // One that fails may be running all the same.
    return { isRunning: state === 'working' ? true : undefined, state: WORDS[state](brief) };
  };
  if (scene.part === 'network') return { ...scene, proxy: actorOf('kube-proxy'), proxyName: proxyName(architecture) };
  return { ...scene, kubelet: actorOf('kubelet'), runtime: actorOf('container-runtime'), runtimeName: 'runtime' };
}
