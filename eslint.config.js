import path from 'node:path';
import js from '@eslint/js';
import svelte from 'eslint-plugin-svelte';
import globals from 'globals';
import tseslint from 'typescript-eslint';
import { olderFiles } from './build/checks/older-files.mjs';

/** @param {string[]} names */
const readonly = (...names) => Object.fromEntries(names.map((name) => [name, 'readonly']));
const nodeGlobals = readonly(
  'process',
  'console',
  'Buffer',
  'URL',
  'URLSearchParams',
  'fetch',
  'setTimeout',
  'clearTimeout',
  'setInterval',
  'clearInterval',
  'setImmediate',
  'performance',
  'AbortController',
  'AbortSignal',
  'structuredClone',
  'TextDecoder',
  'TextEncoder',
);
/** What a script hands to the window to run there (Playwright's `evaluate`). */
const browserGlobals = readonly('window', 'document');

/** In the simulator time, randomness and ids are injected, or the same inputs would not give the same cluster. */
const INJECTED = [
  ['Date', 'Take a Clock.'],
  ['setTimeout', 'Use clock.schedule or clock.sleep.'],
  ['setInterval', 'Use clock.schedule.'],
  ['setImmediate', 'Use clock.schedule.'],
].map(([name, message]) => ({ name, message }));

export const simulatorRules = {
  'no-restricted-globals': ['error', ...INJECTED],
  'no-restricted-properties': [
    'error',
    { object: 'Math', property: 'random', message: 'Take a Random.' },
    { object: 'crypto', property: 'randomUUID', message: 'Take Ids.' },
  ],
  'no-restricted-imports': [
    'error',
    {
      paths: [
        {
          name: 'node:crypto',
          importNames: ['randomUUID', 'randomBytes', 'randomInt'],
          message: 'Take Ids or a Random.',
        },
        { name: 'node:timers', message: 'Use the Clock.' },
        { name: 'node:timers/promises', message: 'Use the Clock.' },
      ],
    },
  ],
};

/** @param {string} file */
export const isOlder = (file) => olderFiles.has(path.relative(import.meta.dirname, file).replaceAll(path.sep, '/'));

/** @param {object} typeOptions @param {object} scriptParser @returns {object[]} */
const newFileRules = (typeOptions, scriptParser) =>
  [
    {
      files: ['**/*.{ts,mjs,svelte}'],
      extends: [js.configs.recommended, tseslint.configs.recommended],
      rules: { '@typescript-eslint/no-unused-vars': ['error', { argsIgnorePattern: '^_', ignoreRestSiblings: true }] },
    },
    {
      files: ['**/*.svelte', '**/*.svelte.ts'],
      extends: [svelte.configs.recommended],
      // Svelte's version of the rule knows that props are declared with let.
      rules: { 'prefer-const': 'off', 'svelte/prefer-const': 'error' },
      languageOptions: { globals: globals.browser, parserOptions: { parser: scriptParser } },
    },
    {
      files: ['**/*.{ts,svelte}'],
      languageOptions: { parserOptions: { ...typeOptions, extraFileExtensions: ['.svelte'] } },
      rules: { '@typescript-eslint/no-floating-promises': 'error' },
    },
  ].map((config) => ({ ...config, ignores: [isOlder] }));

/** @type {object[]} */
const commonRules = [
  { ignores: ['**/node_modules/', 'out/', 'dist/', '.cache/', '**/generated/', 'e2e/conformance/transcripts.mjs'] },
  // Each holds several versions of a program. The proofs run the versions.
  { ignores: ['labs/challenges/*/program.js'] },
  {
    files: ['**/*.ts'],
    languageOptions: { parser: tseslint.parser },
    plugins: { '@typescript-eslint': tseslint.plugin },
    rules: {
      'no-var': 'error',
      'prefer-const': 'error',
      eqeqeq: 'error',
      '@typescript-eslint/consistent-type-imports': 'error',
      '@typescript-eslint/no-non-null-asserted-optional-chain': 'error',
    },
  },
  // The build scripts have no types to catch a name that is not there.
  {
    files: ['**/*.mjs'],
    languageOptions: { globals: { ...nodeGlobals, ...browserGlobals } },
    rules: { 'no-undef': 'error', 'no-unused-vars': ['error', { argsIgnorePattern: '^_' }] },
  },
  {
    files: ['app/**/*.ts'],
    ignores: ['**/*.test.ts', 'app/base/files/replace.ts'],
    rules: {
      'no-restricted-syntax': [
        'error',
        {
          selector:
            'Identifier[name="renameSync"], ImportDeclaration[source.value=/^node:fs/] Identifier[name="rename"]',
          message: 'Use replacePath, which waits for a busy file and deletes last.',
        },
      ],
    },
  },
  // Certificates live in real time: TLS knows no other.
  {
    files: ['app/sim/**/*.ts'],
    ignores: ['**/*.test.ts', 'app/sim/apiserver/pki/pki.ts', 'app/sim/**/{testing,record}.ts'],
    rules: simulatorRules,
  },
];

/**
 * @param {object} typeOptions the parser options that say where types come from
 * @param {object} scriptParser for the scripts of Svelte files
 * @returns {object[]}
 */
export const lintConfig = (typeOptions, scriptParser = tseslint.parser) =>
  tseslint.config(...commonRules, ...newFileRules(typeOptions, scriptParser));

export default lintConfig({ projectService: true });
