import type { Program } from '../linux/processes/process.ts';
import { refuseSecondInstance } from './component-command.ts';
import type { Image } from './image.ts';
import { standInImage } from './stand-in/image.ts';

/** Versions before 1.0 use older APIs, and stay stand-ins. */
const MODELLED = /^(?:ghcr|docker)\.io\/fluxcd\/((?:source|kustomize)-controller):v1\./;

/** A bootstrapped repository replaces the add-on's images with Flux's own, so those run the same models. */
export function fluxImage(repository: string, tag: string): Image | undefined {
  const name = MODELLED.exec(`${repository}:${tag}`)?.[1];
  if (!name) return undefined;
  const program: Program = (process) => {
    refuseSecondInstance(process, name);
    return process.world.hosted?.(name)?.(process) ?? 1;
  };
  // A saved cluster may hold a container of this image that was started as a stand-in.
  const base = standInImage(repository, tag);
  const programs = { ...base.programs, [`/usr/local/bin/${name}`]: program };
  return { ...base, standIn: undefined, user: '65534:65534', entrypoint: [name], command: [], programs };
}
