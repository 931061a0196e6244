export * from './chapter.ts';
export * from './view.ts';
export * from './glossary.ts';
export * from './machine.ts';
