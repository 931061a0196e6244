/** The command that shows a component's log at this moment. */
export interface ComponentLog {
  readonly command: string;
  /** Where it runs. Absent: in the terminal. */
  readonly node?: string | undefined;
  /** Why it is not the usual command. */
  readonly note?: string | undefined;
}
