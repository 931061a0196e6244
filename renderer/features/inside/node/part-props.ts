export interface PartProps<Scene> {
  readonly scene: Scene;
  /** Asks for other details. Without it, nothing can be unfolded. */
  readonly onunfold?: ((details: readonly string[]) => void) | undefined;
}
