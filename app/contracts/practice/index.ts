export * from './exams.ts';
export * from './view.ts';
export * from './overview.ts';
export * from './exam-conditions.ts';
export * from './skills.ts';
export * from './today.ts';
export * from './what-if.ts';
