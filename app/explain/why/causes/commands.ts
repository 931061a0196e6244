import type { Container, Pod, Stored } from '../../../contracts/k8s/index.ts';
import { about, type Finding } from '../finding.ts';
import type { Investigation } from '../investigation.ts';
import { fileNotMounted, hiddenProgram, missingInterpreter, mountAt } from './mounts.ts';
import { notExecutable } from './permissions.ts';

/** Why the container runtime could not start a container's command. */
export function startError(pod: Stored<Pod>, container: Container, message: string, context: Investigation): Finding {
  const finding = /not simulated/.test(message) ? undefined : explain(pod, container, message, context);
  if (!finding) return about(pod, `Container ${container.name} cannot start: ${message}`);
  return { ...finding, evidence: [message, ...(finding.evidence ?? [])] };
}

function explain(pod: Stored<Pod>, container: Container, message: string, context: Investigation): Finding | undefined {
  const { name, image, command } = container;
  const [, nested, place] = /to rootfs at "([^"]+)".*rootfs(\/\S+): read-only file system/.exec(message) ?? [];
  // /var/run is a link to /run.
  const holder = place && (mountAt(place, pod, container, context) ?? mountAt(`/var${place}`, pod, container, context));
  if (holder)
    return about(
      pod,
      `Volume ${holder.mount.name} is mounted read-only at ${holder.mount.mountPath}, so the container runtime cannot create the mount point ${nested} inside it. Mount the volume at a directory of its own.`,
    );
  const target = /to rootfs at "([^"]+)".*not a directory/.exec(message)?.[1];
  const program = /exec: "([^"]+)"/.exec(message)?.[1];
  const path = target ?? program;
  if (path === undefined) return undefined;
  const mounted = mountAt(path, pod, container, context);
  if (program === undefined || /is a directory/.test(message)) return mounted && fileNotMounted(mounted, pod);
  if (/permission denied/.test(message)) return mounted && notExecutable(mounted, pod);
  if (!/not found|no such file/.test(message)) return undefined;
  if (/\s/.test(program))
    return about(
      pod,
      `Container ${name} looks for one program named "${program}". Give each word its own item in the list, or run the line with sh -c.`,
    );
  if (program.startsWith('-')) {
    const replaced = command
      ? "command replaces the image's entrypoint"
      : 'the image has no entrypoint, so args replaces its command';
    return about(
      pod,
      `Container ${name} runs the option ${program} as a program: ${replaced}. Name the program first.`,
    );
  }
  return (
    (mounted && (missingInterpreter(mounted, pod) ?? fileNotMounted(mounted, pod))) ??
    hiddenProgram(program, pod, container, context) ??
    about(pod, `The command ${program} of container ${name} does not exist in image ${image}.`)
  );
}

/** What is evidently wrong with a command that ends too early. */
export function commandHint({ command = [], args = [] }: Container): string | undefined {
  const [program = '', option, script = '', ...rest] = [...command, ...args];
  const isShell = /(^|\/)(ba|a|da)?sh$/.test(program);
  if (isShell && option === '-c' && rest.length > 0 && !script.includes('$'))
    return `${program} -c runs only the next item, "${script}". Put the whole script into that one item.`;
  if (isShell && option === undefined) return 'A shell without a script or a terminal ends at once.';
  const line = [...command, ...args].join(' ');
  if (/(^|[;&] *|-c |exec |sbin\/)nginx( -c \S+)?$|service nginx start$/.test(line))
    return 'nginx moves to the background unless it is started with -g "daemon off;".';
  return program === '' ? "The Pod sets no command, and the image's own does not keep running." : undefined;
}
