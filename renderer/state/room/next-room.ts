// Who has the room: the map, the terminal or the editor. Only the learner's own acts move a pane.
import type { LeadPane } from '../../../app/contracts/lab/view.ts';

/** What the window can show, and what it must not disturb. */
export interface Surroundings {
  /** An exam has no map, and neither have some reps. */
  readonly hasMap: boolean;
  /** The panes above which the whole map fits. */
  readonly fitsMapAbove: readonly LeadPane[];
  readonly pinned: LeadPane | undefined;
  readonly isTyping: boolean;
}

export interface Room extends Surroundings {
  readonly leader: LeadPane;
  readonly beforeEditor: LeadPane;
  /** Set while Show all only borrows the room. */
  readonly beforeShowAll: LeadPane | undefined;
  /** The learner looks for a hidden fault, so the map stays folded. In a `scored` search, a look counts as a hint. */
  readonly search: 'free' | 'scored' | undefined;
  readonly isFullScreen: boolean;
  /** The latest command, for as long as it may still move the panes. `saved`: it has just got its file back. */
  readonly command: 'sent' | 'on-machine' | 'read' | 'saved' | undefined;
  /** The map comes when the typing or the full-screen program ends. */
  readonly isMapDue: boolean;
}

export type RoomEvent =
  | ({ readonly type: 'surroundings' } & Partial<Surroundings>)
  | { readonly type: 'pane-chosen'; readonly pane: LeadPane }
  | { readonly type: 'search-started'; readonly isScored: boolean }
  | {
      readonly type:
        | 'search-ended'
        | 'hint-taken'
        | 'map-asked'
        | 'show-all'
        | 'show-all-closed'
        | 'file-opened'
        | 'editor-closed'
        | 'edit-saved'
        | 'full-screen-started'
        | 'full-screen-ended'
        | 'command-sent'
        | 'command-ended'
        | 'on-machine'
        | 'read'
        | 'change'
        | 'request'
        | 'step-completed';
    };

export const OPENING_ROOM: Room = {
  hasMap: true,
  fitsMapAbove: [],
  pinned: undefined,
  isTyping: false,
  leader: 'map',
  beforeEditor: 'map',
  beforeShowAll: undefined,
  search: undefined,
  isFullScreen: false,
  command: undefined,
  isMapDue: false,
};

export function nextRoom(room: Room, event: RoomEvent): Room {
  const next = after(room, event);
  return next.isMapDue && !next.isTyping && !next.isFullScreen ? withDueMap(next) : next;
}

/** Only the map's band is drawn. */
export function isMapFolded({ leader, search, fitsMapAbove }: Room): boolean {
  return search !== undefined || (leader !== 'map' && !fitsMapAbove.includes(leader));
}

function after(room: Room, event: RoomEvent): Room {
  switch (event.type) {
    case 'surroundings': {
      const { type: _type, ...changed } = event;
      const next = { ...room, ...changed };
      return next.pinned && next.pinned !== room.pinned ? give(next, next.pinned) : next;
    }
    case 'pane-chosen':
      return event.pane === 'map' ? look(room) : give(room, event.pane);
    case 'map-asked':
      return isMapFolded(room) ? look(room) : room;
    case 'hint-taken':
      return look({ ...room, search: undefined });
    case 'file-opened':
      return give(room, 'editor');
    case 'editor-closed':
      return leaveEditor(room);
    case 'show-all':
      return room.pinned ? room : { ...give(room, 'terminal'), beforeShowAll: room.leader };
    case 'show-all-closed':
      return room.beforeShowAll ? { ...give(room, room.beforeShowAll), beforeEditor: room.beforeEditor } : room;
    case 'full-screen-started': {
      const command = room.command === 'on-machine' ? room.command : 'sent';
      return { ...(room.pinned ? room : give(room, 'terminal')), isFullScreen: true, command };
    }
    case 'full-screen-ended':
      return { ...room, isFullScreen: false };
    case 'command-sent':
      return { ...room, command: 'sent', beforeShowAll: undefined };
    case 'edit-saved':
      return { ...room, command: 'saved' };
    case 'command-ended':
      // A real cluster may report the change only now.
      return room.command === 'saved' ? { ...leaveEditor(room), command: 'sent' } : room;
    case 'on-machine':
      return room.command === 'sent' || room.command === 'read' ? { ...room, command: 'on-machine' } : room;
    case 'read':
      return room.command === 'sent' || room.command === 'on-machine' ? { ...room, command: 'read' } : room;
    case 'step-completed':
      // Most work on a machine has no journey that would report the change.
      return room.command === 'on-machine' ? after(room, { type: 'change' }) : room;
    case 'change':
    case 'request':
      if (!room.command) return room;
      return { ...(room.command === 'saved' ? leaveEditor(room) : room), command: undefined, isMapDue: true };
    case 'search-started':
      return give({ ...room, search: event.isScored ? 'scored' : 'free' }, room.pinned ?? 'terminal');
    case 'search-ended':
      return room.search ? { ...room, search: undefined, isMapDue: true } : room;
  }
}

/** An earlier command takes nothing back from a later act. A band never gets the room. */
function give(room: Room, pane: LeadPane): Room {
  return {
    ...room,
    leader: pane === 'map' && room.search ? 'terminal' : pane,
    beforeEditor: room.leader === 'editor' ? room.beforeEditor : room.leader,
    beforeShowAll: undefined,
    command: undefined,
    isMapDue: false,
  };
}

function look(room: Room): Room {
  return room.search === 'scored' || !room.hasMap ? room : give({ ...room, search: undefined }, 'map');
}

function leaveEditor(room: Room): Room {
  return room.leader === 'editor' ? give(room, room.pinned ?? room.beforeEditor) : room;
}

function withDueMap(room: Room): Room {
  // A map that the learner asked for stays, also against a pin.
  if (room.leader === 'map') return give(room, 'map');
  const isNeeded = room.hasMap && !room.search && isMapFolded(room);
  return give(room, room.pinned ?? (isNeeded ? 'map' : room.leader));
}
