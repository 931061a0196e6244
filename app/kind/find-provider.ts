import path from 'node:path';
import { findKind } from './command.ts';
import { environmentFor, findEngine, identify, type Engine } from './engine.ts';
import { findProgram, type ProgramSearch } from './find-program.ts';
import { proxiesForNodes } from './node-proxy.ts';
import { KindProvider } from './provider.ts';
import { KIND_NODE_IMAGE } from '../contracts/kubernetes.ts';

export interface KindTools {
  readonly engine: Engine | undefined;
  readonly kind: string | undefined;
  /** Undefined without an engine on this computer. */
  readonly provider: KindProvider | undefined;
}

/** What this computer has for kind clusters. */
export async function findKindTools(
  folders: { data: string; tools: string },
  search: ProgramSearch,
): Promise<KindTools> {
  const { environment, platform } = search;
  const found = findEngine(environment, platform);
  const engine = found && (await identify(found));
  const kind = findKind(folders.tools, environment, platform);
  if (!engine || engine.isRemote) return { engine, kind, provider: undefined };
  const provider = new KindProvider({
    docker: engine.docker,
    kind: kind ?? 'kind',
    fallbackKind: findProgram('kind', search),
    nodeImage: KIND_NODE_IMAGE,
    folder: path.join(folders.data, 'kind'),
    bundle: path.join(folders.data, 'images'),
    environment: environmentFor(engine, environment, platform),
    nodeProxies: proxiesForNodes(environment, { platform, socketPath: engine.socketPath }),
  });
  return { engine, kind, provider };
}
