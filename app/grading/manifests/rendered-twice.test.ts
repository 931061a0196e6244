import { expect, test } from 'vitest';
import { renderedTwice } from './rendered-twice.ts';

/** One document, as `helm template` prints it. */
const rendered = (file: string, size: number, annotations = ''): string =>
  `---\n# Source: web/templates/${file}\nkind: ConfigMap\napiVersion: v1\n` +
  `metadata: { name: a, annotations: { ${annotations} } }\ndata: { size: "${size}" }\n`;

test('two templates that disagree are both named, and the later one wins', () => {
  expect(renderedTwice(rendered('a.yaml', 1) + rendered('b.yaml', 2), 'site')).toMatch(
    /^`site\/templates\/a.yaml` and `site\/templates\/b.yaml` render ConfigMap `a`.* `site\/templates\/b.yaml` wins/,
  );
});

test('one template can disagree with itself', () => {
  expect(renderedTwice(rendered('a.yaml', 1) + rendered('a.yaml', 2), 'site')).toContain(
    '`site/templates/a.yaml` renders ConfigMap `a` twice',
  );
});

test.each([
  ['an equal copy', rendered('b.yaml', 1)],
  ['a hook', rendered('b.yaml', 2, 'helm.sh/hook: pre-install')],
])('%s is no conflict', (_, other) => expect(renderedTwice(rendered('a.yaml', 1) + other, 'site')).toBeUndefined());
