import path from 'node:path';
import { readYaml } from '../../../base/yaml/read-yaml.ts';
import { Files } from '../surroundings.ts';
import { Command } from './command.ts';

/** What `lab pipeline` prints before each of its commands. */
export const PIPELINE_STEP = /^\[(prepare|step|onFailure) \d+\/\d+\] (.*)\n/m;

/** The command at which `lab pipeline` stopped, as it ran: as the ServiceAccount, and in the folder of the file. */
export function stoppedStep({ name, args, output, around }: Command): { typed: string; command: Command } | undefined {
  const file = name === 'lab' && args[0]?.text === 'pipeline' && args[1]?.text;
  if (!file) return undefined;
  const pipeline = readYaml(around.files.read(file) ?? '').value as Record<string, string> | undefined;
  const { serviceAccount, namespace = 'default' } = pipeline ?? {};
  const [steps = ''] = output.split(
    output.includes('under onFailure succeeded') ? /^\[onFailure /m : /^The pipeline failed/m,
  );
  const [typed = '', printed = ''] = steps.split(PIPELINE_STEP).slice(-2);
  const inFolder = { ...around, files: new Files(around.files.absolute(path.dirname(file))) };
  const bare = Command.at(0, typed, inFolder);
  if (!serviceAccount || !bare) return undefined;
  const user = bare.quote(`system:serviceaccount:${namespace}:${serviceAccount}`);
  const line = bare.edited(
    bare.append(`--as=${user}${bare.flag('namespace') ? '' : bare.namespaceFlag(String(namespace))}`),
  );
  return { typed, command: Command.at(0, line, inFolder)!.withOutput(printed) };
}
