/** What the terminals need from the editor, which is built on them. */
export interface TerminalEditor {
  /** Serves `lab edit` and `kubectl edit` until the returned function is called. */
  listen(): () => void;
  open(path: string, line?: number): Promise<unknown>;
  /** A file with unsaved changes that the command reads. */
  unsavedFileOf(commandLine: string, cwd: string | undefined): Promise<string | undefined>;
  /** Saves the file if it is open. False if it could not be saved. */
  saveIfOpen(path: string | undefined): Promise<boolean>;
}
