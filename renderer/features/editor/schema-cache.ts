import type { KindName, KindSchema } from '../../../app/contracts/ipc/schemas.ts';
import { logDefect } from '../../../app/shared/defect.ts';
import { bridge } from '../../bridge/bridge.ts';
import type { SchemaSource } from '../../../app/manifest/schema.ts';

export const NO_SCHEMAS: SchemaSource = {
  kinds: () => Promise.resolve(undefined),
  schemaOf: () => Promise.resolve(undefined),
};

/** Asks the cluster once for each schema, until it is cleared. */
export class SchemaCache implements SchemaSource {
  readonly #schemas = new Map<string, Promise<KindSchema | undefined>>();
  readonly #onAnswer: (isAvailable: boolean) => void;
  #kinds: Promise<readonly KindName[] | undefined> | undefined;

  constructor(onAnswer: (isAvailable: boolean) => void) {
    this.#onAnswer = onAnswer;
  }

  kinds(): Promise<readonly KindName[] | undefined> {
    return (this.#kinds ??= this.#orUndefined(bridge.request('schema:kinds')));
  }

  async schemaOf(name: KindName): Promise<KindSchema | undefined> {
    const isServed = (await this.kinds())?.some(
      ({ apiVersion, kind }) => apiVersion === name.apiVersion && kind === name.kind,
    );
    if (!isServed) return undefined;
    const key = `${name.apiVersion}/${name.kind}`;
    if (!this.#schemas.has(key)) this.#schemas.set(key, this.#orUndefined(bridge.request('schema:get', name)));
    return this.#schemas.get(key);
  }

  clear(): void {
    this.#kinds = undefined;
    this.#schemas.clear();
  }

  async #orUndefined<T>(request: Promise<T>): Promise<T | undefined> {
    try {
      const answer = await request;
      this.#onAnswer(true);
      return answer;
    } catch (error) {
      logDefect(error);
      this.clear();
      this.#onAnswer(false);
      return undefined;
    }
  }
}
