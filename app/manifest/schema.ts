import type { ApiSchema, KindName, KindSchema } from '../contracts/ipc/schemas.ts';

/** Both answer undefined when the cluster cannot be asked. */
export interface SchemaSource {
  kinds(): Promise<readonly KindName[] | undefined>;
  schemaOf(kind: KindName): Promise<KindSchema | undefined>;
}

/** The schema of one place in a manifest, with references followed. */
export class Schema {
  readonly spec: ApiSchema;
  readonly #definitions: KindSchema['definitions'];
  readonly #reference: string;

  constructor({ root, definitions }: KindSchema) {
    this.#definitions = definitions;
    this.#reference = root.$ref ?? root.allOf?.[0]?.$ref ?? '';
    this.spec = { ...definitions[this.#reference], ...root };
  }

  /** The JSON types that it accepts. Empty: any. */
  get types(): string[] {
    const { type, format, oneOf = [] } = this.spec;
    if (this.#reference.endsWith('.Quantity')) return ['string', 'number'];
    if (format === 'int-or-string' || this.spec['x-kubernetes-int-or-string']) return ['integer', 'string'];
    if (/\.(JSON|JSONSchemaPropsOr\w+|RawExtension)$/.test(this.#reference)) return [];
    return type ? [type] : oneOf.flatMap((choice) => choice.type ?? []);
  }

  /** As `kubectl explain` names it: `[]Container`. */
  get typeName(): string {
    if (this.items) return `[]${this.items.typeName}`;
    return this.#reference.split('.').at(-1) || this.types.join(' or ');
  }

  get fieldNames(): string[] {
    return Object.keys(this.spec.properties ?? {});
  }

  get rejectsUnknownFields(): boolean {
    const { spec } = this;
    const isOpen =
      spec.additionalProperties ||
      spec['x-kubernetes-preserve-unknown-fields'] ||
      spec['x-kubernetes-embedded-resource'];
    return this.fieldNames.length > 0 && !isOpen;
  }

  get items(): Schema | undefined {
    return this.#child(this.spec.items);
  }

  field(name: string): Schema | undefined {
    const { properties = {}, additionalProperties } = this.spec;
    return this.#child(Object.hasOwn(properties, name) ? properties[name] : additionalProperties);
  }

  requires(name: string): boolean {
    // Built-in kinds give Go's zero value as the default of a required field.
    const fallback = this.field(name)?.spec.default;
    return this.spec.required?.includes(name) === true && (!fallback || typeof fallback === 'object');
  }

  #child(root: ApiSchema | boolean | undefined): Schema | undefined {
    return typeof root === 'object' ? new Schema({ root, definitions: this.#definitions }) : undefined;
  }
}
