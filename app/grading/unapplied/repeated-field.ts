// kubectl accepts a manifest that gives a field twice, and uses the later value.
import { isScalar, LineCounter, parseAllDocuments, visit } from 'yaml';
import { asStandardYaml } from '../../base/yaml/read-manifest-file.ts';

export interface RepeatedField {
  readonly name: string;
  /** Of the value that is ignored, and of the one that counts. */
  readonly lines: readonly [number, number];
}

/** The first field with two different values. */
export function repeatedField(text: string): RepeatedField | undefined {
  const lineCounter = new LineCounter();
  const found: RepeatedField[] = [];
  for (const document of parseAllDocuments(asStandardYaml(text), { lineCounter, uniqueKeys: false })) {
    visit(document, {
      Map(_place, { items }) {
        const fields = items.flatMap(({ key, value }) =>
          isScalar(key) && key.range
            ? { name: String(key.value), value, line: lineCounter.linePos(key.range[0]).line }
            : [],
        );
        // Each merge key adds the fields of another map.
        for (const { name, value, line } of fields.filter((field) => !field.name.includes('<<'))) {
          const last = fields.findLast((field) => field.name === name)!;
          if (last.value !== value && String(last.value) !== String(value))
            found.push({ name, lines: [line, last.line] });
        }
      },
    });
  }
  return found[0];
}
