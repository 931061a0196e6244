// What Flux's own manifests expect of a controller's process.
import type { Disposable } from '../../../base/lifecycle/index.ts';
import { openHealthPorts, type HealthPort } from '../../images/health-ports.ts';
import type { Process } from '../../linux/processes/process.ts';
import { textPage } from '../../machinery/status-pages.ts';
import { passingOver } from '../control-plane/part.ts';

const HEALTH_PORT = { port: 9440 };
/** The source-controller's readiness probe asks its file server for `/`. */
const STORAGE_PORT: HealthPort = {
  port: 9090,
  answer: ({ path }) => (path === '/' ? textPage('ok') : textPage('404 page not found\n', 404)),
};
const INSTALLED_FLAG =
  /^--((events-addr|log-level|log-encoding|storage-path|storage-adv-addr)=|(enable-leader-election|watch-all-namespaces)(=true)?$)/;

/** Says that it is a model and which flags it ignores, and answers the probes. */
export function startUp(process: Process, name: string): Disposable {
  process.log(JSON.stringify({ level: 'info', msg: `starting Orrery's model of the ${name} of Flux 2.8` }));
  for (const word of process.argv) if (word.startsWith('--') && !INSTALLED_FLAG.test(word)) passingOver(process)(word);
  return openHealthPorts(process, name, name === 'source-controller' ? [HEALTH_PORT, STORAGE_PORT] : [HEALTH_PORT]);
}
