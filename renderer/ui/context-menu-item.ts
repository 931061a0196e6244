import type { MenuItem } from './menu-item.ts';

export interface ContextMenuItem extends MenuItem {
  /** Only shown: the menu does not bind it. */
  readonly shortcut?: string;
}
