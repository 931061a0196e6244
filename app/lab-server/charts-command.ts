import type { ChartRepository } from '../base/real-programs/protocol.ts';
import { serveCharts } from './charts/repository.ts';
import type { LabCommand } from './command.ts';

/** The charts are the same for every cluster, so one server lasts as long as the process. */
let repository: ReturnType<typeof serveCharts> | undefined;

export function builtInRepository(): Promise<ChartRepository> {
  return (repository ??= serveCharts());
}

export const chartsCommand: LabCommand = {
  section: 'images',
  usage: ['lab charts                         Start the offline Helm repository and print its URL'],
  assistance: 'tool',
  async run(args) {
    if (args.length > 0) throw new Error('usage: lab charts');
    return (await builtInRepository()).url;
  },
};
