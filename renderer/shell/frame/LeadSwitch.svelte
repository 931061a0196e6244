<script lang="ts">
  import { LEAD_PANES, type LeadPane } from '../../../app/contracts/lab/view.ts';
  import { useEditor } from '../../features/editor/editor.ts';
  import { useTerminals } from '../../features/terminal/terminals.svelte.ts';
  import { useControls } from '../../state/calm-start.ts';
  import { commands, inGroup } from '../../state/commands.svelte.ts';
  import { notices } from '../../state/notices.svelte.ts';
  import Segments from '../../ui/Segments.svelte';
  import { isMac, keyCaps } from '../../ui/shortcuts.ts';
  import { useSession } from '../../workspace/session.svelte.ts';
  import { leaderAmong } from './arrangement.ts';

  /** Chooses the pane that leads. */
  const { offered }: { offered: readonly LeadPane[] } = $props();
  const { stage } = $derived.by(useSession());
  const shows = useControls();
  const terminals = useTerminals();
  const editor = useEditor();

  const LABELS = { map: 'Map', terminal: 'Terminal', editor: 'Editor' };
  const SHORTCUTS = { map: 'Mod+1', terminal: 'Mod+2', editor: 'Mod+3' };
  const leader = $derived(leaderAmong(offered, stage.leader));
  const shown = $derived(offered.filter((pane) => pane !== 'editor' || shows('editor')));
  const options = $derived(
    shown.map((pane) => ({
      value: pane,
      label: LABELS[pane],
      title: `Give the ${pane} the room (F7 or ${keyCaps(SHORTCUTS[pane], isMac()).join('+')})`,
    })),
  );

  /** The learner can type straight away. */
  function choose(pane: LeadPane): void {
    commands.run('pane.restore');
    if (pane === 'map' && leader === 'map') stage.tab = 'architecture';
    stage.choose(pane);
    if (pane === 'editor') void notices.attempt(() => editor.focus());
    else terminals.focus();
  }

  function chooseNeighbor(offset: 1 | -1): void {
    choose(shown.at((shown.indexOf(leader) + offset) % shown.length)!);
  }

  $effect(() =>
    commands.register(
      ...inGroup('View', [
        {
          id: 'lead.next',
          title: 'Switch between map, terminal and editor',
          shortcut: 'F7',
          run: () => chooseNeighbor(1),
        },
        {
          id: 'lead.previous',
          title: 'Switch between editor, terminal and map',
          shortcut: 'Shift+F7',
          run: () => chooseNeighbor(-1),
        },
        ...LEAD_PANES.map((pane) => ({
          id: `lead.${pane}`,
          title: `Give the ${pane} the room`,
          keywords: 'show lead larger',
          shortcut: SHORTCUTS[pane],
          enabled: () => offered.includes(pane),
          run: () => choose(pane),
        })),
      ]),
    ),
  );
</script>

{#if shown.length > 1}<Segments label="Leading pane" {options} bind:value={() => leader, choose} />{/if}
