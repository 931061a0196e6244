import { expect, it } from 'vitest';
import { adviceModules, LABS_TOOL, withoutModules } from './proof-program.mjs';

const COMMANDS = 'app/lab-server/commands.ts';
const ERROR = 'app/lab-server/error-command.ts';
const graph = (imports) =>
  Object.fromEntries(
    Object.entries(imports).map(([name, paths]) => [name, { imports: paths.map((path) => ({ path })) }]),
  );
const MODULES = {
  [LABS_TOOL]: [COMMANDS, 'yaml.ts'],
  [COMMANDS]: [ERROR],
  [ERROR]: ['rules.ts', 'yaml.ts'],
  'rules.ts': [],
  'yaml.ts': [],
};

it('leaves out only what nothing but `lab error` leads to', () => {
  expect(adviceModules(graph(MODULES))).toEqual(['rules.ts']);
  expect(adviceModules(graph({ ...MODULES, 'yaml.ts': ['rules.ts'] }))).toEqual([]);
  expect(adviceModules(graph({ ...MODULES, [LABS_TOOL]: [COMMANDS, ERROR] }))).toEqual([]);
});

it('cuts those modules out of a bundle', () => {
  const bundle = 'banner;\n// rules.ts\nadvice;\n// yaml.ts\nparser;\n// rules.ts\nmore;\n';
  expect(withoutModules(bundle, ['rules.ts'])).toBe('banner;\n// yaml.ts\nparser;\n');
});
