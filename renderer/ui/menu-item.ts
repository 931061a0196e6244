export interface MenuItem {
  readonly label: string;
  readonly run: () => unknown;
  readonly disabled?: boolean;
  readonly danger?: boolean;
  /** Draws a line above the item. */
  readonly separated?: boolean;
  /** Text above the item, for it and those that follow. */
  readonly heading?: string | undefined;
}
