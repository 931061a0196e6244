/** What the reference pane shows. The pane stays open from one workspace to the next. */
class ReferenceState {
  isOpen = $state(false);
  query = $state('');
  /** An entry's id, or `fields/KIND/PATH`. Without one, the results or the contents are shown. */
  entry = $state<string>();
  /** Set to move the focus into the search field; cleared when it has moved. */
  wantsFocus = $state(false);

  open(entry?: string): void {
    this.isOpen = true;
    this.entry = entry;
    this.wantsFocus = entry === undefined;
  }
}

export const reference = new ReferenceState();
