import { posix } from 'node:path';
import { limit, limitMessage } from '../../../base/limits/index.ts';
import type { ContextFile } from '../../../cluster/own-images.ts';
import type { Image } from '../../images/image.ts';
import type { ImageFinder } from '../../images/catalogue.ts';
import { assemble, recordLayer, type ImageConfig, type OwnImage } from '../../images/own/own-image.ts';
import { FileSystem } from '../../linux/filesystem/filesystem.ts';
import type { DirectoryNode } from '../../linux/filesystem/inode.ts';
import { NotSimulatedError } from '../../linux/processes/not-simulated.ts';
import { idOf } from '../../userland/tools/accounts.ts';
import { imageFiles, writableLayer } from '../engine/root-filesystem.ts';
import { copyFiles, filesBelow, selectFiles } from './copy-step.ts';
import { execForm, hereDocument, substitute, wordsOf, type Step, type Variables } from './dockerfile.ts';
import { runStep, type BuildHost, type StepResult } from './run-step.ts';

/** Docker's own limit. */
const MAX_LAYERS = 127;
const STOP_SIGNALS = ['SIGTERM', 'SIGQUIT', 'SIGWINCH', 'SIGINT'] as const;

export interface StageInputs extends BuildHost {
  readonly files: readonly ContextFile[];
  readonly argValue: (name: string, fallback: string | undefined) => string | undefined;
  /** An earlier stage or an image. Throws when there is none. */
  readonly resolve: (name: string) => OwnImage;
  readonly findPublic: ImageFinder;
}

/** The steps from one FROM to the next. */
export class Stage {
  result: OwnImage;
  readonly #inputs: StageInputs;
  readonly #args: Record<string, string> = {};
  #shell = ['/bin/sh', '-c'];
  #hasOwnCommand = false;
  #addedBytes = 0;

  constructor(base: OwnImage, inputs: StageInputs) {
    this.result = base;
    this.#inputs = inputs;
  }

  async apply(step: Step): Promise<void> {
    const image = assemble(this.result, this.#inputs.findPublic);
    const variables = { ...this.#args, ...image.env };
    const { keyword, text } = step;
    const words = (): string[] => wordsOf(text, variables);
    switch (keyword) {
      case 'RUN':
        return this.#addLayer(await runStep(image, this.#commandOf(step), variables, this.#inputs));
      case 'ADD':
      case 'COPY':
        return this.#copy(step, image, variables);
      case 'CMD':
        this.#hasOwnCommand = true;
        return this.#configure({ command: this.#commandOf(step) });
      case 'ENTRYPOINT':
        return this.#configure({ entrypoint: this.#commandOf(step), ...(this.#hasOwnCommand ? {} : { command: [] }) });
      case 'ENV':
        return this.#configure({ env: { ...image.env, ...environmentOf(words()) } });
      case 'ARG':
        return words().forEach((word) => this.#declare(word));
      case 'WORKDIR':
        return this.#enter(posix.resolve(image.workingDir, words().join(' ')), image);
      case 'USER':
        return this.#configure({ user: checkedUser(words().join(' '), image) });
      case 'EXPOSE':
        return this.#configure({ exposedPorts: [...(image.exposedPorts ?? []), ...words().map(portOf)] });
      case 'VOLUME': {
        const paths = execForm(text)?.map((word) => substitute(word, variables)) ?? words();
        return this.#configure({ volumes: [...new Set([...(image.volumes ?? []), ...paths.map(volumePathOf)])] });
      }
      case 'STOPSIGNAL':
        return this.#configure({ stopSignal: stopSignalOf(text) });
      case 'SHELL':
        this.#shell = execForm(text) ?? [];
        if (this.#shell.length === 0) throw new Error('SHELL requires the arguments to be in JSON form');
        return;
      case 'HEALTHCHECK':
        return this.#inputs.print('Kubernetes ignores HEALTHCHECK. Use a probe.\n');
      case 'ONBUILD':
        throw new NotSimulatedError('syntax', 'the instruction ONBUILD');
      // LABEL and MAINTAINER change nothing that a Pod shows.
    }
  }

  #commandOf(step: Step): string[] {
    const document = hereDocument(step);
    if (!document) return execForm(step.text) ?? [...this.#shell, step.text];
    return [...this.#shell, document.head === '' ? document.body : `${step.source.replace(/^\w+(\s+--\S+)*/, '')}\n`];
  }

  #declare(word: string): void {
    const [name = '', fallback] = word.split(/=(.*)/s);
    const value = this.#inputs.argValue(name, fallback);
    if (value !== undefined) this.#args[name] = value;
  }

  #configure(change: ImageConfig): void {
    this.result = { ...this.result, config: { ...this.result.config, ...change } };
  }

  #addLayer({ layer, addedBytes, isIncomplete }: StepResult): void {
    const { layers, sizeBytes } = this.result;
    if (layers.length >= MAX_LAYERS) throw new Error('max depth exceeded');
    this.#addedBytes += addedBytes;
    if (this.#addedBytes > limit('container-files')) throw new Error(limitMessage('container-files'));
    this.result = {
      ...this.result,
      layers: [...layers, layer],
      sizeBytes: sizeBytes + addedBytes,
      ...(isIncomplete ? { isIncomplete } : {}),
    };
  }

  /** @param change returns whether it left the image incomplete */
  async #changeFiles(image: Image, change: (files: FileSystem) => Promise<boolean> | boolean): Promise<void> {
    const tree = writableLayer({ image, clock: { now: () => this.#inputs.now } });
    const isIncomplete = await change(FileSystem.over(tree, false));
    this.#addLayer({ layer: recordLayer(tree, image), addedBytes: tree.used, isIncomplete });
  }

  #enter(workingDir: string, image: Image): Promise<void> {
    this.#configure({ workingDir });
    return this.#changeFiles(image, (files) => {
      if (files.isDirectory(workingDir)) return false;
      files.makeDirectories(workingDir);
      files.changeOwner(workingDir, idOf(files, '/etc/passwd', image.user.split(':')[0] || '0'), undefined);
      return false;
    });
  }

  #copy(step: Step, image: Image, variables: Variables): Promise<void> {
    if (hereDocument(step)) throw new NotSimulatedError('syntax', 'COPY from a here-document', 'Copy a file instead.');
    const flags = Object.fromEntries(
      Object.entries(step.flags).map(([name, value]) => [name, substitute(value, variables)]),
    );
    const sources = execForm(step.text)?.map((word) => substitute(word, variables)) ?? wordsOf(step.text, variables);
    const target = sources.pop() ?? '';
    if (sources.length === 0) throw new Error(`${step.keyword} requires at least two arguments`);
    if (step.keyword === 'ADD' && sources.some((source) => /^(https?:|git@)|\.(tar(\.\w+)?|tgz)$/.test(source)))
      throw new NotSimulatedError('syntax', 'ADD of a URL or an archive');
    const from =
      flags['from'] === undefined ? undefined : assemble(this.#inputs.resolve(flags['from']), this.#inputs.findPublic);
    const available = from ? filesBelow(imageFiles(from).find('/') as DirectoryNode) : this.#inputs.files;
    const matches = sources.map((source) => selectFiles(available, source));
    const missing = sources.find(
      (source, index) => matches[index]!.length === 0 && (from?.missingProgram || !/[*?]/.test(source)),
    );
    if (missing && !from?.missingProgram)
      throw new Error(`"${posix.resolve('/', missing)}": not found in ${flags['from'] ?? 'the build context'}`);
    if (missing) this.#inputs.print(`Skipped ${missing}: the program that makes it is not simulated.\n`);
    const destination = posix.resolve(image.workingDir, target) + (/\/\.?$/.test(target) ? '/' : '');
    return this.#changeFiles(
      image,
      async (files) => (await copyFiles(files, matches.flat(), destination, flags)) || missing !== undefined,
    );
  }
}

function environmentOf(words: readonly string[]): Variables {
  const [first = '', ...rest] = words;
  if (!first.includes('=') && rest.length > 0) return { [first]: rest.join(' ') };
  return Object.fromEntries(
    words.map((word) => {
      const [name, value] = word.split(/=(.*)/s);
      if (!name || value === undefined) throw new Error(`can't find = in "${word}". Must be of the form: name=value`);
      return [name, value];
    }),
  );
}

function checkedUser(user: string, image: Image): string {
  const [name = ''] = user.split(':');
  if (idOf(imageFiles(image), '/etc/passwd', name) !== undefined || image.missingProgram) return user;
  throw new Error(`unable to find user ${name}: no matching entries in passwd file`);
}

function portOf(word: string): number {
  const port = Number(/^(\d+)(-\d+)?(\/(tcp|udp))?$/i.exec(word)?.[1]);
  if (port > 0 && port < 65_536) return port;
  throw new Error(`invalid containerPort: ${word}`);
}

function volumePathOf(word: string): string {
  if (word === '') throw new Error('VOLUME specified can not be an empty string');
  const path = posix.resolve('/', word);
  if (path === '/') throw new NotSimulatedError('syntax', 'VOLUME /', 'Name a folder.');
  return path;
}

function stopSignalOf(text: string): Image['stopSignal'] {
  const signal = STOP_SIGNALS.find((name) => name === text);
  if (!signal) throw new NotSimulatedError('syntax', `STOPSIGNAL ${text}`);
  return signal;
}
