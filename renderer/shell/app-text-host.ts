import { REFERENCE_SEARCH } from '../../app/contracts/lab/reference.ts';
import { WHAT_IF_PAGE } from '../../app/shared/book/anchors.ts';
import { appOutlet } from '../diagram/export/app-outlet.ts';
import type { AppState } from '../state/app.svelte.ts';
import { reference } from '../state/reference.svelte.ts';
import type { TextHost } from '../ui/text-host.ts';

const REFERENCE = 'reference:';

/** Connects the course's text with the terminals, the map and the reference. */
export function appTextHost(app: AppState): Partial<TextHost> {
  const { bridge, terminals } = app;
  return {
    type: (command, machine) => terminals.type(command, machine),
    machineFor: (written) => terminals.machineFor(written),
    hasNodeTerminal: () => terminals.all.some(({ node }) => node),
    copy: (text) => bridge.request('clipboard:write', { text }),
    pictures: appOutlet(bridge),
    follow(link) {
      if (link === REFERENCE + REFERENCE_SEARCH) reference.open();
      else if (link.startsWith(REFERENCE)) reference.follow(link.slice(REFERENCE.length));
      else if (link === WHAT_IF_PAGE.link)
        void app.today.start({ mode: 'what-if' }).then(() => (reference.isOpen = false));
      else void app.attempt(() => bridge.request('shell:openExternal', { url: link }));
    },
    showPart(part) {
      const { stage } = app.session;
      stage.show('architecture', stage.focus.includes(part) ? [] : [part]);
    },
  };
}
