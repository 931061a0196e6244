export interface GlossaryEntry {
  readonly term: string;
  /** Other spellings. Regular plurals need not be listed. */
  readonly also: readonly string[];
  /** Plain text. */
  readonly definition: string;
  /** The id of the chapter that introduces it. */
  readonly chapter: string;
}
