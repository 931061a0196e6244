import { StatusError } from '../../machinery/status.ts';
import type { ResourceDefinition } from '../../resources/definition.ts';
import type {
  AdmissionAttributes,
  AdmissionContext,
  AdmissionPlugin,
  Operation,
  RequestContext,
} from '../interfaces.ts';
import type { AdmissionSettings } from './settings.ts';

function refusedBy({ name }: AdmissionPlugin, error: unknown): unknown {
  if (error instanceof StatusError) error.stop = { gate: 'admission', plugin: name };
  return error;
}

/** Runs the plug-ins in order: first all that may change the object, then all that may only refuse it. */
export class AdmissionChain {
  readonly #known: readonly AdmissionPlugin[];
  /** Those that may change an object, and those that may refuse it. */
  #changing: readonly AdmissionPlugin[] = [];
  #judging: readonly AdmissionPlugin[] = [];
  #context: AdmissionContext;

  constructor(plugins: readonly AdmissionPlugin[], context: AdmissionContext) {
    this.#known = plugins;
    this.#context = context;
    // As kubeadm has it, until the API server's container has read its flags.
    this.choose(['NodeRestriction'], []);
  }

  /** As `--enable-admission-plugins` and `--disable-admission-plugins` say. */
  choose(enabled: readonly string[], disabled: readonly string[], settings?: AdmissionSettings): void {
    const chosen = this.#known.filter(
      ({ name, isOptional }) => enabled.includes(name) || (!isOptional && !disabled.includes(name)),
    );
    this.#context = { ...this.#context, settings };
    this.#changing = chosen.filter(({ admit }) => admit);
    this.#judging = chosen.filter(({ validate }) => validate);
  }

  /** The names of the plug-ins that run, in order. */
  get names(): Readonly<Record<'mutating' | 'validating', readonly string[]>> {
    return { mutating: this.#changing.map(({ name }) => name), validating: this.#judging.map(({ name }) => name) };
  }

  async admit(
    operation: Operation,
    definition: ResourceDefinition,
    object: unknown,
    previous: unknown,
    request: RequestContext,
  ): Promise<void> {
    const attributes = this.#attributes(operation, definition, object, previous, request);
    await this.#change(attributes);
    if (!attributes.reinvocation?.isNeeded) return;
    // A container that a webhook put in gets its limits and its service account's token like the others.
    attributes.reinvocation.isAgain = true;
    await this.#change(attributes);
  }

  async #change(attributes: AdmissionAttributes): Promise<void> {
    for (const plugin of this.#changing) {
      if (!plugin.handles(attributes)) continue;
      try {
        // Most plug-ins are done at once; only those that ask somebody outside are waited for.
        const asked = plugin.admit!(attributes, this.#context);
        if (asked) await asked;
      } catch (error) {
        throw refusedBy(plugin, error);
      }
    }
  }

  async validate(
    operation: Operation,
    definition: ResourceDefinition,
    object: unknown,
    previous: unknown,
    request: RequestContext,
  ): Promise<void> {
    const attributes = this.#attributes(operation, definition, object, previous, request);
    for (const plugin of this.#judging) {
      if (!plugin.handles(attributes)) continue;
      try {
        const asked = plugin.validate!(attributes, this.#context);
        if (asked) await asked;
      } catch (error) {
        throw refusedBy(plugin, error);
      }
    }
  }

  #attributes(
    operation: Operation,
    definition: ResourceDefinition,
    object: unknown,
    previous: unknown,
    request: RequestContext,
  ): AdmissionAttributes {
    // Named one by one: this is made for each write, and a spread costs ten times as much.
    const { isResource, verb, group, version, namespace, resource, subresource, name, path, rest } = request.info;
    const { user, dryRun, cause, warn, audit } = request;
    return {
      isResource,
      verb,
      group,
      version,
      namespace,
      resource,
      subresource,
      name,
      path,
      rest,
      user,
      operation,
      definition,
      object,
      previous,
      dryRun,
      cause,
      warn: (text) => warn(text, 'admission'),
      annotate: (key, value, isDetail) => audit?.annotate(key, value, isDetail),
    };
  }
}
