import type { Flavor } from './flavor.ts';
import { environmentOf, partsOf } from '../../linux/processes/environment.ts';
import type { SharedVariables } from '../../machinery/shared-variables.ts';
import { billSteps } from '../../linux/processes/step-budget.ts';
import { ShellArray } from './bash/array.ts';

export interface Variable {
  value: string | undefined;
  exported: boolean;
  readOnly: boolean;
  integer?: boolean;
  /** Takes the place of `value`. */
  array?: ShellArray;
}

/** By name. Undefined: it is not set. */
export type Scope = Map<string, Variable | undefined>;

const BUCKETS = 39;
const DEFAULT_IFS = ' \t\n';

/** Programs get their environment in the order of the shell's table. models dash src/var.c: hashvar */
function bucketOf(name: string): number {
  let sum = name.charCodeAt(0) << 4;
  for (let at = 0; at < name.length; at++) sum += name.charCodeAt(at);
  return sum % BUCKETS;
}

/** A shell's variables, with the scopes of functions. */
export class Variables {
  readonly #all = new Map<string, Variable>();
  /** For each function in progress, what its local variables hide. */
  readonly scopes: Scope[] = [];
  /** A shared variable moves into `#all` when it is first used, and is hidden here from then on. */
  readonly #shared: SharedVariables | undefined;
  readonly #hidden: Set<string>;

  constructor(environment: Readonly<Record<string, string>> = {}) {
    const { own, shared, hidden } = partsOf(environment);
    this.#shared = shared;
    this.#hidden = new Set(shared && [...(hidden ?? []), ...Object.keys(own)]);
    for (const [name, value] of Object.entries(own)) this.#all.set(name, { value, exported: true, readOnly: false });
    if (!this.#all.has('IFS')) this.#all.set('IFS', { value: DEFAULT_IFS, exported: false, readOnly: false });
  }

  #find(name: string): Variable | undefined {
    const known = this.#all.get(name);
    if (known || !this.#shared || this.#hidden.has(name)) return known;
    const value = this.#shared.get(name);
    if (value === undefined) return undefined;
    const variable = { value, exported: true, readOnly: false };
    this.#all.set(name, variable);
    this.#hidden.add(name);
    return variable;
  }

  #overShared(own: Record<string, string>): Record<string, string> {
    return this.#shared ? environmentOf({ own, shared: this.#shared, hidden: this.#hidden }) : own;
  }

  /** Characters held, including values that local variables hide. */
  get size(): number {
    let size = 0;
    for (const scope of [this.#all, ...this.scopes]) {
      billSteps(4 * (scope.size + 1));
      for (const [name, variable] of scope)
        size += 32 + name.length + (variable?.value?.length ?? 0) + (variable?.array?.size ?? 0);
    }
    return size;
  }

  /** All in which they differ from those of a new shell with this environment. */
  changesSince(environment: Readonly<Record<string, string>>): Scope {
    const changes: Scope = new Map();
    for (const [name, variable] of this.#all) {
      const { value, exported, readOnly, integer, array } = variable;
      const initial = exported ? environment[name] : name === 'IFS' && !(name in environment) && DEFAULT_IFS;
      if (value === undefined || value !== initial || readOnly || integer || array) changes.set(name, variable);
    }
    for (const name in partsOf(environment).own) if (!this.#all.has(name)) changes.set(name, undefined);
    for (const name of [...this.#hidden, 'IFS']) if (!this.#all.has(name)) changes.set(name, undefined);
    return changes;
  }

  apply(changes: Scope): void {
    for (const [name, variable] of changes) {
      if (this.#shared) this.#hidden.add(name);
      if (variable) this.#all.set(name, variable);
      else this.#all.delete(name);
    }
  }

  copy(): Variables {
    const copy = new Variables(this.#overShared({}));
    copy.#all.clear();
    for (const [name, variable] of this.#all)
      copy.#all.set(name, { ...variable, ...(variable.array && { array: variable.array.copy() }) });
    // A subshell of a function may declare local variables too.
    if (this.scopes.length > 0) copy.enterFunction();
    return copy;
  }

  get(name: string): string | undefined {
    const known = this.#find(name);
    return known?.array ? known.array.get('0') : known?.value;
  }

  array(name: string): ShellArray | undefined {
    return this.#find(name)?.array;
  }

  /** The variable as an array: a plain value becomes element 0. */
  makeArray(name: string, isAssociative = false): ShellArray {
    const array = this.array(name) ?? new ShellArray(isAssociative);
    const value = this.get(name);
    if (value !== undefined) array.set('0', value);
    this.mark(name, { array, value: undefined });
    return array;
  }

  isInteger(name: string): boolean {
    return this.#find(name)?.integer ?? false;
  }

  set(name: string, value: string): void {
    const known = this.#find(name);
    if (known?.array) known.array.set('0', value);
    else if (known) known.value = value;
    else this.#all.set(name, { value, exported: false, readOnly: false });
  }

  /** Puts a value back as it was before a command. */
  restore(name: string, value: string | undefined): void {
    if (value === undefined) this.unset(name);
    else this.set(name, value);
  }

  unset(name: string): void {
    if (this.#find(name)) this.#all.delete(name);
  }

  isReadOnly(name: string): boolean {
    return this.#find(name)?.readOnly ?? false;
  }

  mark(name: string, marks: Partial<Variable>): void {
    const known = this.#find(name);
    if (known) Object.assign(known, marks);
    else this.#all.set(name, { value: undefined, exported: false, readOnly: false, ...marks });
  }

  /** @param more variables for one command only */
  exported(more?: Readonly<Record<string, string>>): Record<string, string> {
    const own = Object.fromEntries(
      [...this.#all]
        .flatMap(([name, { value, exported }]) => (exported && value !== undefined ? [[name, value]] : []))
        .sort(([a], [b]) => bucketOf(a!) - bucketOf(b!)) as [string, string][],
    );
    return this.#overShared({ ...own, ...more });
  }

  entries(): [string, string][] {
    return [...this.#all]
      .flatMap(([name, { value }]): [string, string][] => (value === undefined ? [] : [[name, value]]))
      .concat(Object.entries(this.#overShared({})))
      .sort(([a], [b]) => (a < b ? -1 : 1));
  }

  readOnlyNames(): string[] {
    return [...this.#all].filter(([, { readOnly }]) => readOnly).map(([name]) => name);
  }

  enterFunction(): void {
    this.scopes.push(new Map());
  }

  leaveFunction(): void {
    this.apply(this.scopes.pop() ?? new Map());
  }

  /** False outside of functions. */
  makeLocal(name: string, startsUnset = false): boolean {
    const scope = this.scopes[this.scopes.length - 1];
    if (!scope) return false;
    const known = this.#find(name);
    if (scope.has(name)) return true;
    scope.set(name, known && { ...known });
    if (startsUnset) this.#all.set(name, { value: undefined, exported: known?.exported ?? false, readOnly: false });
    return true;
  }
}

/** What is no name of a variable is dropped by ash and dash, and so never reaches what they start; bash hands it on. */
export function inherited(
  environment: Readonly<Record<string, string>>,
  flavor: Flavor,
): Readonly<Record<string, string>> {
  if (flavor === 'bash') return environment;
  const parts = partsOf(environment);
  const own = Object.fromEntries(Object.entries(parts.own).filter(([name]) => /^[A-Za-z_]\w*$/.test(name)));
  return environmentOf({ ...parts, own });
}
