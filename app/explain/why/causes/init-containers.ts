import { shortenMessage } from '../../../base/text/shorten.ts';
import type { Container, Pod, Stored } from '../../../contracts/k8s/index.ts';
import { kubectlLogs } from '../../../shared/kubectl.ts';
import { refOf } from '../../objects/object-source.ts';
import { about, type Finding } from '../finding.ts';
import type { Investigation } from '../investigation.ts';
import { activityOf } from './activity-of.ts';
import { nextConnection } from './container-activity.ts';
import { causeInLog } from './log-causes.ts';
import { lastingErrors } from './log-lines.ts';
import { portsText } from './ports.ts';
import { untilDeadline } from './start-up.ts';

/** The other sentences must fit into the same summary. */
const COMMAND_LENGTH = 120;

/** An init container that still runs. It may be slow, but it may as well loop or serve for ever. */
export function initRunning(pod: Stored<Pod>, container: Container, context: Investigation): Finding {
  const lines = context.log({ pod: refOf(pod), container: container.name, previous: false });
  const sockets = activityOf(pod, container, context).at(-1)?.app.lastSockets ?? [];
  const sentences = [
    `Init container ${container.name} has not finished, and must exit before the other containers start.`,
    `It runs ${commandOf(container)}.`,
    sockets[0] &&
      `It has listened on ${portsText(sockets)}, as a server does. With restartPolicy: Always, it would be a sidecar, which may keep running.`,
  ];
  const finding = about(pod, sentences.filter(Boolean).join(' '), {
    evidence: lines.slice(-3),
    commands: [kubectlLogs(refOf(pod), container.name, false)],
    because: causeInLog(pod, container, lastingErrors(lines), context) ?? nextConnection(pod, container, context),
  });
  return finding.because ? finding : untilDeadline(finding, pod, container, context);
}

function commandOf({ image, command = [], args = [] }: Container): string {
  const quoted = `"${shortenMessage([...command, ...args].join(' ').replace(/\s+/g, ' ').trim(), COMMAND_LENGTH)}"`;
  if (command.length > 0) return quoted;
  return args.length > 0 ? `image ${image} with the arguments ${quoted}` : `the default command of image ${image}`;
}
