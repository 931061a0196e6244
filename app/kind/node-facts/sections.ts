/** The output of one of the `SCRIPTS`, by the names of its sections. */
export class Sections {
  /** The sections that the script need not print again, by their keys. */
  readonly kept = new Map<string, string>();
  readonly #texts = new Map<string, string>();

  constructor(output: string, earlier?: Sections) {
    for (const section of output.split(/^@@ /m).slice(1)) {
      const [heading = '', ...lines] = section.split('\n');
      const [name = '', key = ''] = heading.split(' @');
      const text = lines.join('\n').trimEnd() || (earlier?.kept.get(key) ?? '');
      this.#texts.set(name, text);
      if (key && text) this.kept.set(key, text);
    }
  }

  has(name: string): boolean {
    return this.#texts.has(name);
  }

  text(name: string): string {
    return this.#texts.get(name) ?? '';
  }

  lines(name: string): string[] {
    return this.text(name).split('\n').filter(Boolean);
  }

  /** From the line `key=value`. */
  value(name: string, key: string): string | undefined {
    return this.lines(name)
      .find((line) => line.startsWith(`${key}=`))
      ?.slice(key.length + 1);
  }

  /** For `manifest`, what follows that word in `manifest a.yaml` and `manifest b.yaml`. */
  namesOf(kind: string): string[] {
    return [...this.#texts.keys()].flatMap((name) => (name.startsWith(`${kind} `) ? name.slice(kind.length + 1) : []));
  }
}
