/** What the reference pane shows. The pane stays open from one workspace to the next. */
class ReferenceState {
  isOpen = $state(false);
  query = $state('');
  /** An entry's id, or `fields/KIND/PATH`. Without one, the results or the contents are shown. */
  entry = $state<string>();
  /** Set to move the focus into the search field; cleared when it has moved. */
  wantsFocus = $state(false);
  /** Likewise for the entry, because the link that led to it may be gone. */
  wantsFocusInEntry = $state(false);
  /** The entries whose links led to the present one. */
  #trail: readonly string[] = [];

  open(entry?: string): void {
    this.isOpen = true;
    this.entry = entry;
    this.wantsFocus = entry === undefined;
    this.#trail = [];
  }

  /** Opens the target of a link, so that {@link back} returns to the entry that was shown. */
  follow(entry: string): void {
    const trail = this.isOpen && this.entry && this.entry !== entry ? [...this.#trail, this.entry] : [];
    this.open(entry);
    this.#trail = trail;
    this.wantsFocusInEntry = true;
  }

  /** Shows the entry before this one, or else the results or the contents. */
  back(): void {
    this.entry = this.#trail.at(-1);
    this.#trail = this.#trail.slice(0, -1);
    this.wantsFocusInEntry = true;
  }

  /** Shows a result, or with nothing the list of them. */
  choose(entry: string | undefined): void {
    this.entry = entry;
    this.#trail = [];
  }
}

export const reference = new ReferenceState();
