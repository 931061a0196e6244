import { OrreryError } from '../../base/errors/index.ts';
import type { OwnImagesCapability, RegistryCapability } from '../../cluster/own-images.ts';
import type { Pod } from '../../contracts/k8s/index.ts';
import { namesRegistry } from '../../shared/registry.ts';
import { findImage, normalizeReference, splitReference } from '../images/catalogue.ts';
import type { OwnImage } from '../images/own/own-image.ts';
import type { OwnImages } from '../images/own/own-images.ts';
import type { NotSimulatedLog } from '../machinery/not-simulated.ts';
import type { SimCluster } from '../assembly/sim-cluster.ts';

/** `lab image` on the simulator. */
export function simImages(
  images: OwnImages,
  notSimulated: NotSimulatedLog,
  sim: () => SimCluster,
): OwnImagesCapability {
  const commit = async (): Promise<void> => {
    const statuses = JSON.stringify(
      sim()
        .apiServer.cache.list<Pod>('pods')
        .map(({ status }) => status),
    );
    images.prune((id) => statuses.includes(id));
    await sim().timeline.recorder?.whenSafe();
  };
  const store = (name: string, image: OwnImage): Promise<void> => {
    images.put(name, image);
    return commit();
  };
  return {
    async build(request, print) {
      // The parser is large, and most clusters never build.
      const { buildImage } = await import('../container-runtime/build/build.ts');
      await store(request.tag, await buildImage(request, images, { now: sim().clock.now(), notSimulated, print }));
      if (images.find(request.tag)?.image.missingProgram)
        print('This image has your files, but a stand-in replaces the programs that are not simulated.\n');
    },

    list() {
      const views = images.names().map((reference) => {
        const { image, info } = images.find(reference)!;
        const name = reference.replace(/^docker\.io\/(library\/)?/, '');
        return { name, id: info.id, sizeBytes: info.sizeBytes, isStandIn: image.standIn !== undefined };
      });
      return Promise.resolve(views);
    },

    async tag(source, target) {
      const image = images.source(source);
      if (!image) throw new Error(`no such image: ${source}`);
      await store(target, image);
    },

    async remove(name) {
      if (!images.untag(name)) throw new Error(`no such image: ${name}. "lab image list" shows yours.`);
      await commit();
    },

    async add(name) {
      const known = images.source(name);
      if (known && !images.find(name)) {
        // As on kind, where this serves a Pod whose imagePullPolicy is Never.
        await store(name, known);
        return `Loaded ${name} on every node. Pods that wait for it start at their next retry.`;
      }
      if (known) return `The simulator already has ${name}.`;
      if (findImage(name))
        return `${name} is private. A node pulls it with the Pod's imagePullSecrets, unless its imagePullPolicy is Never.`;
      await store(name, { base: normalizeReference(name), layers: [], config: {}, sizeBytes: 0 });
      if (namesRegistry(name)) return `Added ${name} as a stand-in. Nodes can pull it once you push it.`;
      return `Added ${name} as a stand-in. Pods that wait for it start at their next retry.`;
    },
  };
}

export function simRegistry(images: OwnImages, sim: () => SimCluster): RegistryCapability {
  const { registry } = images;
  return {
    tags: () => registry.tags(),

    async login(host, credentials) {
      registry.login(host, credentials);
      await sim().timeline.recorder?.whenSafe();
    },

    async push(name) {
      if (!images.names().includes(normalizeReference(name)))
        throw new OrreryError('no-target', `tag does not exist: ${normalizeReference(name)}`, {
          remedy: 'Build or tag an image under this name first. "lab image list" shows yours.',
        });
      const digest = images.find(name)!.info.id;
      registry.push(name, digest);
      await sim().timeline.recorder?.whenSafe();
      const { repository, tag = 'latest' } = splitReference(name);
      return { repository, tag, digest };
    },
  };
}
