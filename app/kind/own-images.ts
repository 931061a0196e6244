import { resolve as resolvePath } from 'node:path';
import type Docker from 'dockerode';
import type { OwnImagesCapability } from '../cluster/own-images.ts';
import { runCommand } from './command.ts';

/** Marks what Orrery built, so that the user's other images are never listed or removed. */
const BUILT_LABEL = 'dev.orrery.built';

interface BuildEvent {
  readonly stream?: string;
  readonly error?: string;
}

type Builder = OwnImagesCapability['build'];

/** Docker's API defaults to the legacy builder, which lacks `COPY --chmod` and heredocs. The command uses BuildKit. */
export function commandBuilder(environment: NodeJS.ProcessEnv, run = runCommand): Builder {
  return async ({ folder, dockerfile, tag, args, target }, print) => {
    const flags = [
      `--tag=${tag}`,
      `--file=${resolvePath(folder, dockerfile.path)}`,
      `--label=${BUILT_LABEL}=true`,
      '--force-rm',
      ...Object.entries(args).map(([name, value]) => `--build-arg=${name}=${value}`),
      ...(target ? [`--target=${target}`] : []),
    ];
    const { code } = await run('docker', ['build', ...flags, resolvePath(folder)], {
      // Another builder would keep the image to itself, and the nodes have no use for attestations.
      environment: { ...environment, BUILDX_BUILDER: undefined, BUILDX_NO_DEFAULT_ATTESTATIONS: '1' },
      onLine: (line) => print(`${line}\n`),
    });
    if (code !== 0) throw new Error(`docker build ended with exit code ${code}`);
  };
}

/** For Podman, whose command would put `localhost/` before the image's name. */
export function apiBuilder(docker: Docker): Builder {
  return async ({ folder, files, dockerfile, tag, args, target }, print) => {
    if (dockerfile.path.startsWith('../')) throw new Error('on kind, the Dockerfile must be inside the build context');
    const src = [...new Set([dockerfile.path, ...files.map(({ path }) => path)])];
    const options = {
      t: tag,
      dockerfile: dockerfile.path,
      buildargs: args,
      labels: { [BUILT_LABEL]: 'true' },
      forcerm: true,
    };
    const stream = await docker.buildImage({ context: folder, src }, { ...options, ...(target ? { target } : {}) });
    await new Promise<void>((resolve, reject) => {
      // A failed step arrives as an event of a successful response.
      const onEvent = (event: BuildEvent): void =>
        event.error ? reject(new Error(event.error)) : print(event.stream ?? '');
      docker.modem.followProgress(stream, (error) => (error ? reject(error) : resolve()), onEvent);
    });
  };
}

/** @param load copies an image from Docker to every node */
export function dockerImages(
  docker: Docker,
  build: Builder,
  load: (image: string) => Promise<void>,
): OwnImagesCapability {
  return {
    async build(request, print) {
      await build(request, print);
      await load(request.tag);
    },

    async list() {
      const images = await docker.listImages({ filters: { label: [BUILT_LABEL], dangling: ['false'] } });
      return images.flatMap(({ Id, RepoTags, Size }) =>
        (RepoTags ?? []).map((name) => ({ name, id: Id, sizeBytes: Size, isStandIn: false })),
      );
    },

    async tag(source, target) {
      const [repo = '', tag = 'latest'] = target.split(/:(?=[^/]*$)/);
      await docker.getImage(source).tag({ repo, tag });
      await load(target);
    },

    async remove(name) {
      const image = docker.getImage(name);
      const { Config } = await image.inspect();
      if (!Config.Labels?.[BUILT_LABEL])
        throw new Error(`Orrery did not build ${name}. To remove it, run: docker rmi ${name}`);
      await image.remove();
    },

    async add(name) {
      await load(name);
      return `Loaded ${name} on every node.`;
    },
  };
}
