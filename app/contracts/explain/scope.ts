/** Which namespaces a view shows. */
export interface Scope {
  /** Hides the other namespaces, except the system namespaces while `showSystem` is set. */
  readonly namespace?: string | undefined;
  readonly showSystem: boolean;
}
