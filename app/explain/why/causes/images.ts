import { fullImageName, repositoryOf } from '../../../base/k8s/image-name.ts';
import type { OwnImageView } from '../../../cluster/own-images.ts';
import type { Container, ContainerStatus, Node, Pod, Stored } from '../../../contracts/k8s/index.ts';
import { namesRegistry } from '../../../shared/registry.ts';
import { about, type Finding } from '../finding.ts';
import type { Investigation } from '../investigation.ts';
import { revisionsOf } from './helm.ts';
import { pullRefused, unreadablePullSecret } from './pull-secrets.ts';

/** How a Go template prints a large number, and any number that it was to print as a string. */
const NUMBER_AS_TAG = /[:-]v?\d(\.\d+)?e\+\d+|%!s\((float|int)64=/;
const QUOTE_TAG = 'Put the tag in quotes in the values file, or pass it with --set-string.';

function invalidName(image: string): string {
  const invalid = `${image} is not a valid image name`;
  if (NUMBER_AS_TAG.test(image))
    return `${invalid}: its tag was read as a number, as Helm does with unquoted digits. ${QUOTE_TAG}`;
  return image.endsWith(':') ? `${invalid}: its tag is empty.` : `${invalid}.`;
}

/** The learner's own images, of any tag, with this one's name. Undefined: they have not been read. */
function ownTagsOf(image: string, { cluster, lookUp }: Investigation): OwnImageView[] | undefined {
  const own = cluster.capability('ownImages');
  return (
    own && lookUp('own images', () => own.list())?.filter(({ name }) => repositoryOf(name) === repositoryOf(image))
  );
}

const isBuilt = ({ isStandIn }: OwnImageView): boolean => !isStandIn;

const buildCommand = (image: string): string => `"lab image build -t ${image} FOLDER"`;

/** The simulator cannot tell a typo from a real image that it does not know. A stand-in is no cure for one's own app. */
function unknownToSimulator(image: string, part: 'name' | 'tag', context: Investigation): string {
  const unknown = `Image ${image} does not exist in the simulated registry. Check the ${part} for a typo.`;
  if (part === 'name')
    return `${unknown} If it is your own app, build it with ${buildCommand(image)}. For a public image, "lab image add" runs a stand-in.`;
  const tags = ownTagsOf(image, context);
  if (!tags) return unknown;
  const advice = tags.some(isBuilt) ? `build it with ${buildCommand(image)}` : 'add the image with "lab image add"';
  return `${unknown} If it is right, ${advice}.`;
}

/** Why a container cannot get its image. */
export function imageUnavailable(
  pod: Stored<Pod>,
  container: Container,
  status: ContainerStatus,
  context: Investigation,
): Finding | undefined {
  const failure = pullFailure(pod, container, status, context);
  const isFinal = failure && !failure.state && !failure.because && status.state?.waiting?.reason !== 'InvalidImageName';
  return isFinal && context.cluster.provider === 'kind'
    ? withOwnImageAdvice(failure, pod, container, context)
    : failure;
}

/** kind's nodes do not see the images on the learner's computer, and no registry has what was only built there. */
function withOwnImageAdvice(
  failure: Finding,
  pod: Stored<Pod>,
  { image = '', imagePullPolicy }: Container,
  context: Investigation,
): Finding {
  const node = context.objects.get<Node>({ kind: 'Node', name: pod.spec?.nodeName ?? '' });
  const names = (node?.status?.images ?? []).flatMap((one) => one.names ?? []);
  const isAlwaysPulled = imagePullPolicy === 'Always';
  const useCopy = 'use a version tag and imagePullPolicy: IfNotPresent';
  if (isAlwaysPulled && names.map(fullImageName).includes(fullImageName(image))) {
    const cause = `The node has image ${image}, but imagePullPolicy: Always, the default for the tag "latest", makes the kubelet pull it, and that fails.`;
    return { ...failure, summary: `${cause} To run the node's copy, ${useCopy}.` };
  }
  const load = `If you built it on this computer, load it onto the nodes with "lab image add ${image}"`;
  const policy = isAlwaysPulled ? `, and ${useCopy}, because this Pod always pulls` : '';
  return { ...failure, summary: `${failure.summary} ${load}${policy}.` };
}

function pullFailure(
  pod: Stored<Pod>,
  { image = '' }: Container,
  status: ContainerStatus,
  context: Investigation,
): Finding | undefined {
  const { reason = '', message = '' } = status.state?.waiting ?? {};
  const event = context.events(pod).find((one) => one.message?.startsWith(`Failed to pull image "${image}"`));
  // The status keeps the previous image's error until the pull of the new one ends.
  const failedImage = reason.includes('Image') ? /image (?:tag )?"([^"]+)"/.exec(message)?.[1] : undefined;
  if (!event && failedImage && fullImageName(failedImage) !== fullImageName(image))
    return about(pod, `The kubelet has yet to pull ${image}. The error is about the previous image.`, {
      evidence: [message],
      state: 'waiting',
    });
  if (reason === 'InvalidImageName') return about(pod, invalidName(image), { evidence: [message] });
  if (reason === 'ErrImageNeverPull')
    return about(pod, `Image ${image} is not on the node, and imagePullPolicy: Never forbids pulling it.`);
  if (reason !== 'ErrImagePull' && reason !== 'ImagePullBackOff') return undefined;
  const error = event?.message ?? message;
  const evidence = [error];
  const isUnknown = /not found|manifest unknown|simulator knows only/.test(error);
  const isAdded = isUnknown && context.cluster.capability('diagnostics')?.hasOwnImage?.(image);
  const presence = { subject: 'it', has: 'appeared', was: !isUnknown, is: isAdded } as const;
  if (isAdded) return context.ifOutdated(about(pod, `Image ${image} was missing.`), presence);
  const unreadable = unreadablePullSecret(pod, context);
  if (unreadable) return about(pod, `Image ${image} cannot be pulled.`, { evidence, because: unreadable });
  if (/not simulated/.test(error))
    return about(pod, `Image ${image} is not simulated. If the name is right, this is a limit of the simulator.`, {
      evidence,
    });
  if (/simulator knows only/.test(error)) return about(pod, unknownToSimulator(image, 'name', context), { evidence });
  if (/denied|unauthorized|authoriz|\b40[13] /i.test(error)) return pullRefused(pod, image, error, context);
  if (/no such host|dial tcp/.test(error))
    return about(pod, `The registry of image ${image} cannot be reached.`, { evidence });
  const decimal = /:(\d+\.\d+)$/.exec(image)?.[1];
  if (isUnknown && decimal && revisionsOf(pod, context).length > 0)
    evidence.push(`If you wrote ${decimal}0, Helm read it as a number. ${QUOTE_TAG}`);
  if (isUnknown && namesRegistry(image)) {
    const tags = ownTagsOf(image, context);
    const needsBuild = tags?.some(isBuilt) && !tags.some(({ name }) => fullImageName(name) === fullImageName(image));
    const advice = image.includes('@')
      ? 'Use the digest that a push to this repository printed.'
      : `Check the name, or ${needsBuild ? `build it with ${buildCommand(image)} and ` : ''}push it: lab image push ${image}`;
    return about(pod, `The registry does not have ${image}. ${advice}`, { evidence, commands: ['lab image list'] });
  }
  if (isUnknown && context.cluster.provider === 'sim')
    return about(pod, unknownToSimulator(image, 'tag', context), { evidence });
  return about(
    pod,
    `Image ${image} ${isUnknown ? 'does not exist in the registry. Check its name and tag' : 'cannot be pulled'}.`,
    { evidence },
  );
}
