<script lang="ts">
  import Ellipsis from '@lucide/svelte/icons/ellipsis';
  import type { Snippet } from 'svelte';
  import { right } from '../../../app/shared/diagram/geometry.ts';
  import type { Item } from '../../../app/shared/map/item.ts';
  import type { MapState } from '../../../app/shared/map/input.ts';
  import { switchOf } from '../../../app/shared/map/switches.ts';
  import { useSession } from '../../workspace/session.svelte.ts';
  import { activate, selectionOf } from './activate.ts';
  import MapSwitch from './MapSwitch.svelte';

  /** The mouse and the keys for all items inside it. */
  interface Props {
    items: readonly Item[];
    /** What the components' switches go by. Undefined: there are none. */
    switchable: Pick<MapState, 'cluster' | 'subject' | 'switches'> | undefined;
    children: Snippet;
  }
  const { items, switchable, children }: Props = $props();
  const { stage } = $derived.by(useSession());

  /** The item under the pointer or with the focus. It carries the button of its menu. */
  let current = $state.raw<HTMLElement>();
  /** A pointer that rests on the map must not change where Tab leads. */
  let focusedId = $state<string>();
  const itemOf = (element: HTMLElement | undefined): Item | undefined =>
    element && items.find(({ id }) => id === element.dataset['item']);
  const elementAt = ({ target }: Event): HTMLElement | undefined =>
    (target as Element).closest<HTMLElement>('.view-item') ?? undefined;
  const handled = $derived.by(() => {
    const item = stage.offersActions && !stage.step.pointing ? itemOf(current) : undefined;
    const hasSwitch = switches.some((one) => one.item === item?.id);
    return item?.target && !item.does && item.id !== 'you' && item.box.width > 20 && !hasSwitch ? item : undefined;
  });
  const switches = $derived.by(() => {
    if (!switchable || !stage.offersActions || stage.step.pointing) return [];
    const pointed = itemOf(current);
    const isDown = ({ state }: Item): boolean => state === 'off' || (state === 'stopped' && stage.keepsSwitchesInView);
    // Without a step to follow, switching a component off again is half of the experiment.
    const showsAll = switchable.switches === true && stage.keepsSwitchesInView;
    // A node's rules lead to its kube-proxy too, which needs only one switch.
    const isComponent = ({ id, target }: Item): boolean => id === target;
    // Tab comes to etcd first, because the API server exits without it.
    return items
      .filter((item) => (showsAll && isComponent(item)) || isDown(item) || item === pointed)
      .flatMap((item) => switchOf(item, items, switchable) ?? [])
      .toSorted((a, b) => Number(b.item === 'etcd') - Number(a.item === 'etcd'));
  });
  /** Tab leads to the switch of the component with the focus, or else to those that the step asks for. */
  const tabStops = $derived.by(() => {
    const own = switches.filter(({ item }) => item === focusedId);
    return [own, switches.filter(({ isNext }) => isNext)].find(({ length }) => length > 0) ?? switches;
  });

  function press(event: Event): void {
    const element = elementAt(event);
    const item = itemOf(element);
    if (!element || !item) return;
    event.preventDefault();
    activate(item, element, stage);
  }

  function openMenu(event: Event, anchor: HTMLElement | undefined = elementAt(event)): void {
    const target = itemOf(anchor)?.target;
    if (!anchor || !target || stage.step.pointing) return;
    event.preventDefault();
    stage.menu = { target: selectionOf(target), anchor };
  }

  function onkeydown(event: KeyboardEvent): void {
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    if (event.key === 'Enter' || event.key === ' ') press(event);
    else if (['a', 'A', 'Delete'].includes(event.key)) openMenu(event);
  }

  function follow(event: Event): void {
    if ((event.target as Element).closest('.handle, .map-switch')) return;
    current = elementAt(event);
    if (event.type === 'focusin') focusedId = itemOf(current)?.id;
  }

  function leave({ currentTarget, relatedTarget }: FocusEvent & { currentTarget: HTMLElement }): void {
    const staysInside = relatedTarget instanceof Node && currentTarget.contains(relatedTarget);
    if (!staysInside) focusedId = undefined;
    if (!staysInside && !currentTarget.matches(':hover')) current = undefined;
  }
</script>

<div
  role="presentation"
  onclick={press}
  oncontextmenu={openMenu}
  {onkeydown}
  onpointerover={follow}
  onfocusin={follow}
  onfocusout={leave}
  onpointerleave={() => (current = undefined)}
>
  {@render children()}
  {#each switches as one (one.item)}<MapSwitch {...one} isTabStop={tabStops.includes(one)} />{/each}
  {#if handled}
    <button
      class="handle"
      style:left="{right(handled.box) - 12}px"
      style:top="{Math.max(0, handled.box.y - 8)}px"
      tabindex="-1"
      title="Actions (A)"
      data-not-in-picture
      onclick={(event) => openMenu(event, current)}
    >
      <Ellipsis size={13} />
    </button>
  {/if}
</div>

<style>
  .handle {
    position: absolute;
    display: grid;
    place-items: center;
    width: 22px;
    height: 16px;
    padding: 0;
    border: 0;
    border-radius: 8px;
    background: var(--ink);
    color: var(--paper);
  }
</style>
