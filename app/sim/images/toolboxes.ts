import { bash as bashProgram } from '../userland/tools/sh.ts';
import { alpineSystem, busybox, OLD_APPLETS } from './busybox.ts';
import { image, PATH, tags, type Image } from './image.ts';
import { debian } from './systems.ts';
import { curlImage } from './workloads.ts';

const { withVersion: _, ...plainDebian } = debian;

/** What people look around in a cluster's network with, as texts name them. */
export const toolboxes: readonly Image[] = [
  // `kubectl debug -it POD --image=nicolaka/netshoot`
  image({
    ...alpineSystem,
    repository: 'docker.io/nicolaka/netshoot',
    tags: tags('0.14', 201_000_000, ['latest', 'v0.14', 'v0.13', 'v0.12', 'v0.11']),
    command: ['zsh'],
    packages: ['net', 'curl', 'jq'],
    programs: { zsh: bashProgram['bash']!, bash: bashProgram['bash']! },
  }),
  image({
    ...alpineSystem,
    repository: 'docker.io/wbitt/network-multitool',
    tags: tags('1', 28_000_000, ['latest', 'alpine-minimal']),
    command: ['/bin/sh', '-c', 'sleep infinity'],
    packages: ['net', 'curl', 'jq'],
    programs: { bash: bashProgram['bash']! },
  }),
  // The page about connecting applications.
  image({
    ...busybox,
    repository: 'docker.io/radial/busyboxplus',
    tags: tags('1', 4_200_000, ['latest', 'curl']),
    programs: OLD_APPLETS,
    packages: ['curl'],
  }),
  // The pages about DNS.
  ...[
    'registry.k8s.io/e2e-test-images/jessie-dnsutils',
    'gcr.io/kubernetes-e2e-test-images/dnsutils',
    'docker.io/tutum/dnsutils',
  ].map((repository) =>
    image({
      ...plainDebian,
      repository,
      tags: tags('1.3', 41_000_000, ['latest', '1.3', '1.7']),
      packages: ['net', 'procps'],
    }),
  ),
  image({
    ...curlImage,
    repository: 'docker.io/alpine/curl',
    tags: tags('8.14.1', 5_600_000, ['latest', '8.14.1', '8.12.1', '8.5.0', '3.14']),
    user: '',
    entrypoint: ['curl'],
    command: [],
    programs: {},
  }),
  image({
    repository: 'docker.io/library/hello-world',
    tags: tags('1', 9_900, ['latest', 'linux']),
    command: ['/hello'],
    env: { PATH },
    programs: { '/hello': (process) => (process.print(HELLO), 0) },
  }),
];

/** What it says, in its four steps. */
const HELLO = `
Hello from Docker!
This message shows that your installation appears to be working correctly.

To generate this message, Docker took the following steps:
 1. The Docker client contacted the Docker daemon.
 2. The Docker daemon pulled the "hello-world" image from the Docker Hub.
    (amd64)
 3. The Docker daemon created a new container from that image which runs the
    executable that produces the output you are currently reading.
 4. The Docker daemon streamed that output to the Docker client, which sent it
    to your terminal.

To try something more ambitious, you can run an Ubuntu container with:
 $ docker run -it ubuntu bash

Share images, automate workflows, and more with a free Docker ID:
 https://hub.docker.com/

For more examples and ideas, visit:
 https://docs.docker.com/get-started/

`;
