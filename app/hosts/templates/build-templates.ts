// The program that `TemplateProcess` starts. Its argument holds the specs, and it sends one message for each template.
import { promisify } from 'node:util';
import { buildTemplate, type TemplateSpec } from '../../sim/assembly/cluster-templates.ts';
import { encodeTemplate } from './template-bytes.ts';

const send: (bytes: Buffer) => Promise<unknown> = promisify(process.send!.bind(process));

async function buildAll(specs: readonly TemplateSpec[]): Promise<void> {
  for (const spec of specs) await send(encodeTemplate(await buildTemplate(spec)));
  process.exit(0);
}

// The cluster host has crashed or was killed.
process.once('disconnect', () => process.exit(0));
void buildAll(JSON.parse(process.argv[2]!) as TemplateSpec[]);
