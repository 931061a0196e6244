import type { BuildRequest } from '../../../cluster/own-images.ts';
import { hasRepository, splitReference } from '../../images/catalogue.ts';
import type { OwnImage } from '../../images/own/own-image.ts';
import type { OwnImages } from '../../images/own/own-images.ts';
import { NotSimulatedError } from '../../linux/processes/not-simulated.ts';
import { parseDockerfile, wordsOf, type Step } from './dockerfile.ts';
import type { BuildHost } from './run-step.ts';
import { Stage } from './stage.ts';

const SCRATCH: OwnImage = { base: 'scratch', layers: [], config: {}, sizeBytes: 0 };
const SIMULATED_FLAG = /^((from|chown|link|platform)=.*|chmod=[0-7]{3,4}|mount=.*type=cache.*)$/;
const REAL_FLAG = /^(checksum|chmod|exclude|keep-git-dir|mount|network|parents|security|unpack)$/;

/** Runs a Dockerfile on the simulated file system and shell. Errors name its line. */
export async function buildImage(
  { dockerfile, files, args, target }: BuildRequest,
  images: OwnImages,
  host: BuildHost,
): Promise<OwnImage> {
  const steps = upToTarget(parseDockerfile(dockerfile.text), target);
  const globalArgs: Record<string, string> = {};
  const stages: { name: string | undefined; stage: Stage }[] = [];
  const argValue = (name: string, fallback: string | undefined): string | undefined =>
    args[name] ?? fallback ?? globalArgs[name];
  const resolve = (wanted: string): OwnImage => {
    const earlier = stages.find(({ name }, index) => name === wanted.toLowerCase() || String(index) === wanted);
    return earlier?.stage.result ?? sourceImage(wanted, images);
  };
  const apply = async (step: Step): Promise<void> => {
    checkFlags(step);
    const current = stages.at(-1)?.stage;
    if (current && step.keyword !== 'FROM') return current.apply(step);
    const words = wordsOf(step.text, globalArgs);
    if (step.keyword === 'ARG') {
      for (const [name = '', fallback] of words.map((word) => word.split(/=(.*)/s)))
        globalArgs[name] = argValue(name, fallback) ?? '';
      return;
    }
    if (step.keyword !== 'FROM') throw new Error('no build stage in current context: begin with FROM');
    if (words.length !== (stageName(step) ? 3 : 1)) throw new Error('FROM requires either one or three arguments');
    stages.push({
      name: stageName(step),
      stage: new Stage(resolve(words[0]!), { ...host, files, argValue, resolve, findPublic: images.findPublic }),
    });
  };
  for (const [index, step] of steps.entries()) {
    host.print(`Step ${index + 1}/${steps.length} : ${step.source}\n`);
    await apply(step).catch((error: Error) => {
      if (error instanceof NotSimulatedError) host.notSimulated.report(error.notice);
      throw new Error(`${dockerfile.path}:${step.line}: ${error.message}`, { cause: error });
    });
  }
  const last = stages.at(-1);
  if (!last) throw new Error('the Dockerfile has no FROM');
  return last.stage.result;
}

function stageName({ keyword, text }: Step): string | undefined {
  return keyword === 'FROM' ? /\sas\s+(\S+)$/.exec(text.toLowerCase())?.[1] : undefined;
}

function upToTarget(steps: Step[], target: string | undefined): Step[] {
  if (target === undefined) return steps;
  const start = steps.findIndex((step) => stageName(step) === target.toLowerCase());
  if (start < 0) throw new Error(`target stage "${target}" could not be found`);
  const end = steps.findIndex(({ keyword }, index) => index > start && keyword === 'FROM');
  return end < 0 ? steps : steps.slice(0, end);
}

function checkFlags({ keyword, flags }: Step): void {
  if (keyword === 'HEALTHCHECK') return;
  for (const [name, value] of Object.entries(flags)) {
    if (SIMULATED_FLAG.test(`${name}=${value}`)) continue;
    throw REAL_FLAG.test(name)
      ? new NotSimulatedError('flag', `${keyword} --${name}=${value}`)
      : new Error(`unknown flag: --${name}`);
  }
}

function sourceImage(name: string, images: OwnImages): OwnImage {
  const found = name === 'scratch' ? SCRATCH : images.source(name);
  if (found) return found;
  const why = hasRepository(splitReference(name).repository)
    ? 'not found'
    : 'pull access denied, repository does not exist or may require authorization';
  throw new Error(
    `${name}: ${why}\nThe simulator knows only well-known images. If the name is right, run: lab image add ${name}`,
  );
}
