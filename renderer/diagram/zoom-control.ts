/** What the toolbar can do with a viewport. */
export interface ZoomControl {
  zoomBy(factor: number): void;
  fit(): void;
  /** Whether some of the content is out of view. */
  isCutOff(): boolean;
  showAll(): void;
}
