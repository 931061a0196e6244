export { applyServerSide, STATUS_FIELDS } from './apply.ts';
export { FieldSet, fieldSetOf } from './field-set.ts';
export { recordUpdate } from './record-update.ts';
