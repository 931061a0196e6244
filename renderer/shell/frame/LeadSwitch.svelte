<script lang="ts">
  import Pin from '@lucide/svelte/icons/pin';
  import { LEAD_PANES, type LeadPane } from '../../../app/contracts/lab/view.ts';
  import { useEditor } from '../../features/editor/editor.ts';
  import { useTerminals } from '../../features/terminal/terminals.svelte.ts';
  import { useControls } from '../../state/calm-start.ts';
  import { commands, inGroup } from '../../state/commands.svelte.ts';
  import { notices } from '../../state/notices.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import { confirm } from '../../ui/confirm.svelte.ts';
  import Segments from '../../ui/Segments.svelte';
  import { isMac, keyCaps } from '../../ui/shortcuts.ts';
  import { useSession } from '../../workspace/session.svelte.ts';
  import { leaderAmong } from './arrangement.ts';

  /** Chooses the pane that leads, and pins it. */
  interface Props {
    offered: readonly LeadPane[];
    pinned: LeadPane | 'none';
    onpin: (pane: LeadPane | 'none') => void;
  }
  const { offered, pinned, onpin }: Props = $props();
  const { stage } = $derived.by(useSession());
  const shows = useControls();
  const terminals = useTerminals();
  const editor = useEditor();

  const LABELS = { map: 'Map', terminal: 'Terminal', editor: 'Editor' };
  const SHORTCUTS = { map: 'Mod+1', terminal: 'Mod+2', editor: 'Mod+3' };
  const leader = $derived(leaderAmong(offered, stage.room.leader));
  const shown = $derived(offered.filter((pane) => pane !== 'editor' || shows('editor')));
  const options = $derived(
    shown.map((pane) => ({
      value: pane,
      label: LABELS[pane],
      title: `Make the ${pane} large (F7 or ${keyCaps(SHORTCUTS[pane], isMac()).join('+')})`,
    })),
  );

  /** The learner can type straight away. */
  function choose(pane: LeadPane): void {
    commands.run('pane.restore');
    if (pane === 'map' && leader === 'map') stage.tab = 'architecture';
    if (pane === 'map' && stage.room.search === 'scored') return void offerHint();
    stage.room.report({ type: 'pane-chosen', pane });
    if (isPinned) onpin(pane);
    if (pane === 'editor') void notices.attempt(() => editor.focus());
    else terminals.focus();
  }

  function chooseNeighbor(offset: 1 | -1): void {
    // Passing through the map would give a hidden fault away.
    const panes = shown.filter((pane) => pane !== 'map' || !stage.room.search);
    choose(panes.at((panes.indexOf(leader) + offset) % panes.length)!);
  }

  async function offerHint(): Promise<void> {
    const message = 'It counts as a hint, so this incident will not count toward your score.';
    if (await confirm({ title: 'Show the map?', message, action: 'Show map' })) stage.showMap();
  }

  const isPinned = $derived(pinned !== 'none');
  const pinTitle = $derived(isPinned ? 'Unpin: let commands switch the panes' : 'Pin: keep this pane large');
  const togglePin = (): void => onpin(isPinned ? 'none' : leader);
  $effect.pre(() => stage.room.report({ type: 'surroundings', pinned: offered.find((pane) => pane === pinned) }));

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
        { id: 'lead.pin', title: 'Pin or unpin the large pane', keywords: 'keep lock', run: togglePin },
        ...LEAD_PANES.map((pane) => ({
          id: `lead.${pane}`,
          title: `Make the ${pane} large`,
          keywords: 'show lead larger',
          shortcut: SHORTCUTS[pane],
          enabled: () => offered.includes(pane),
          run: () => choose(pane),
        })),
      ]),
    ),
  );
</script>

{#if shown.length > 1}
  <Segments label="Leading pane" {options} bind:value={() => leader, choose} />
  {#if isPinned || shows('tools')}
    <Button kind="quiet" title={pinTitle} pressed={isPinned} onclick={togglePin}>
      <Pin size={14} fill={isPinned ? 'currentColor' : 'none'} />
    </Button>
  {/if}
{/if}
