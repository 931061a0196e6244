import type { WorkspaceSummary } from '../../app/contracts/ipc/index.ts';

export type HelpTab = 'shortcuts' | 'legend' | 'glossary' | 'about';

type OpenDialog =
  | { readonly name: 'palette' | 'open-file' | 'settings' | 'new-playground' | 'self-test' }
  | { readonly name: 'report'; readonly step?: string }
  | { readonly name: 'help'; readonly tab: HelpTab }
  | { readonly name: 'rename-playground'; readonly playground: WorkspaceSummary };

/** The window shows one of its dialogs at a time. */
class Dialogs {
  current = $state.raw<OpenDialog>();

  open(dialog: OpenDialog): void {
    this.current = dialog;
  }

  readonly close = (): void => {
    this.current = undefined;
  };
}

export const dialogs = new Dialogs();
