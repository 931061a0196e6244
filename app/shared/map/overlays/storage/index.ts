// A claim and its class are records in etcd. A volume is a disk, on a node or outside them.
import type { Health } from '../../../../contracts/explain/health.ts';
import type { StorageChain, VolumeView } from '../../../../contracts/explain/storage.ts';
import { bottom, right, type Box } from '../../../diagram/geometry.ts';
import { groupBy } from '../../../diagram/group-by.ts';
import { objectKey } from '../../../diagram/object-key.ts';
import type { Card } from '../../base/card.ts';
import { isZoneLost } from '../../base/zones.ts';
import { showsDetail } from '../../details.ts';
import { isNamedBy } from '../../identity.ts';
import { PLACES, type Tone } from '../../item.ts';
import { arrangeSeat, isNamed, seatBox } from '../../layout/grid.ts';
import { TextBlock } from '../../figure.ts';
import { drawMount, HUE } from './mount.ts';
import type { Sheet } from '../../sheet.ts';
import { strong } from '../../typesetter.ts';
import type { Overlay } from '../overlay.ts';
import { storageSentence } from './sentence.ts';

const HEALTH: Readonly<Record<string, Health>> = {
  Bound: 'ready',
  Pending: 'waiting',
  Available: 'idle',
  Released: 'done',
  Terminating: 'terminating',
};
const OUTSIDE_HEIGHT = 80;

const healthOf = (status: string): Health => HEALTH[status] ?? 'failed';
const toneOf = (state: Health): Tone => (state === 'failed' ? 'bad' : state === 'waiting' ? 'pending' : 'ink');
const volumeId = ({ name }: VolumeView): string => objectKey({ kind: 'PersistentVolume', name });
const podIds = ({ pods, claim }: StorageChain): string[] => pods.map((name) => `pod/${claim?.namespace}/${name}`);

export const storage: Overlay = {
  id: 'storage',
  label: 'Storage',
  sentence({ storage: chains, subject = [], details }) {
    if (showsDetail({ details }, 'classes'))
      return 'A StorageClass says how the volumes of new claims are made, and what becomes of them.';
    const inQuestion = chains?.filter(
      ({ claim }) => claim && isNamedBy(subject, { target: { kind: 'PersistentVolumeClaim', name: claim.name } }),
    );
    return chains && storageSentence(inQuestion?.length ? inQuestion : chains);
  },
  draw(sheet) {
    const crowded = crowdedVolumes(sheet);
    for (const chain of sheet.input.storage ?? []) {
      sheet.cards.push(...claimCard(chain), ...classCard(chain, sheet.input.storage!));
      for (const id of podIds(chain))
        sheet.say(id, { wordings: [`mounts ${chain.claim?.name}`, 'mounts a claim'], tone: 'muted' });
      if (chain.volume) drawVolume(chain, chain.volume, crowded.has(chain), sheet);
    }
  },
  connect(sheet) {
    for (const chain of sheet.input.storage ?? []) {
      const disk = chain.volume && sheet.items.get(volumeId(chain.volume));
      for (const id of podIds(chain)) drawMount(id, chain, disk?.shape === 'station' ? disk.id : undefined, sheet);
    }
  },
};

/** If a node has no seat for each volume that its Pods mount, none gets one, so that no disk looks shared. */
function crowdedVolumes({ input, contents, layout: { grid } }: Sheet): Set<StorageChain> {
  const local = (input.storage ?? []).filter(({ volume }) => volume?.isOnNode);
  const byNode = groupBy(local, (chain) => contents.pods.find(({ id }) => podIds(chain).includes(id))?.node);
  const freeOn = (name: string): number =>
    grid.columns * grid.rows - contents.pods.filter(({ node }) => node === name).length;
  return new Set([...byNode].flatMap(([node, chains]) => (node && chains.length > freeOn(node) ? chains : [])));
}

function claimCard({ claim, storageClass }: StorageChain): Card[] {
  if (!claim) return [];
  const { namespace, name, status, size, accessModes } = claim;
  const ref = { kind: 'PersistentVolumeClaim', namespace, name };
  const state = healthOf(status);
  const exists = status !== 'Missing';
  const asked = [size, ...accessModes, ...(storageClass ? [`class ${storageClass.name}`] : [])];
  const notes = exists ? [`asks for ${asked.join(', ')}`] : [];
  return [
    {
      id: objectKey(ref),
      ref,
      state,
      status: { wordings: [exists ? status : 'does not exist'], tone: toneOf(state) },
      notes,
      isFeatured: true,
    },
  ];
}

function classCard({ storageClass }: StorageChain, chains: readonly StorageChain[]): Card[] {
  // A volume that was made by hand needs only the name of a class.
  const hasVolume = chains.some((one) => one.volume && one.storageClass?.name === storageClass?.name);
  if (!storageClass || (!storageClass.exists && hasVolume)) return [];
  const ref = { kind: 'StorageClass', name: storageClass.name };
  const card = { id: objectKey(ref), ref, isFeatured: true };
  if (!storageClass.exists)
    return [{ ...card, state: 'failed', status: { wordings: ['does not exist'], tone: 'bad' } }];
  return [
    { ...card, status: { wordings: [storageClass.waitsForPod ? 'WaitForFirstConsumer' : 'Immediate'], tone: 'muted' } },
  ];
}

/** What a claim has to match, while the volume waits for one. */
function offerOf({ volume, storageClass }: StorageChain): string[] {
  if (volume?.status !== 'Available') return [];
  return [[...(volume.accessModes ?? []), storageClass ? `class ${storageClass.name}` : 'no class'].join(', ')];
}

function drawVolume(chain: StorageChain, volume: VolumeView, isCrowded: boolean, sheet: Sheet): void {
  const { name, status, size, reclaimPolicy, place } = volume;
  const id = volumeId(volume);
  const target = { kind: 'PersistentVolume', name };
  const state = healthOf(status);
  const user = sheet.contents.pods.find((pod) => podIds(chain).includes(pod.id));
  const node = volume.isOnNode ? (volume.node ?? user?.node) : undefined;
  const box = volume.isOnNode
    ? freeSeat(node, user && sheet.boxOf(user.id), sheet)
    : freePlaceOutside(volume.zone, sheet);
  const caption = { wordings: [`${status} · ${reclaimPolicy}`, status], tone: toneOf(state) };
  // Without a place, it is still a stored object.
  if (!box || isCrowded)
    return void sheet.cards.push({
      id,
      ref: target,
      state,
      status: caption,
      notes: [...offerOf(chain), `${size} · ${place}`, ...(volume.zone ? [`in zone ${volume.zone}`] : [])],
      isFeatured: true,
    });
  extendZone(volume, box, sheet);
  const block = new TextBlock(arrangeSeat(box), sheet.type);
  // A provisioner's name for a volume is too long to show, and its claim says more.
  block.line([[strong(name)], [strong('Volume')]]);
  const owner = {
    wordings: chain.claim ? [`of ${chain.claim.name}`, chain.claim.name, size] : [size],
    tone: 'muted',
  } as const;
  for (const line of state === 'ready' ? [owner, caption] : [caption, owner]) block.caption(line, 1);
  sheet.add({
    id,
    shape: 'station',
    box,
    label: [
      `PersistentVolume ${name}`,
      status,
      chain.claim && `claim ${chain.claim.name}`,
      size,
      reclaimPolicy,
      place,
      volume.zone && `zone ${volume.zone}`,
    ]
      .filter(Boolean)
      .join(', '),
    place: node ? PLACES.node(node) : PLACES.outside,
    target,
    hue: HUE,
    state,
    ...block.face({ kind: 'disk', state }),
  });
}

/** The free seat nearest to the Pod. Without one, a seat of the last row, which Pods take last. */
function freeSeat(name: string | undefined, pod: Box | undefined, sheet: Sheet): Box | undefined {
  const { grid, nodes } = sheet.layout;
  const node = nodes.get(name ?? '');
  if (!node || node.form === 'plane' || !isNamed(grid)) return undefined;
  const near = pod ?? { x: node.podArea.x, y: bottom(node.podArea) };
  const distance = ({ x, y }: Box): number => Math.hypot(x - near.x, y - near.y);
  const seats = Array.from({ length: grid.columns * grid.rows }, (_, seat) => seatBox(grid, node.podArea, seat));
  return seats.sort((a, b) => distance(a) - distance(b)).find((box) => sheet.isFree(box));
}

function rowsIn(zone: string | undefined, { layout, contents }: Sheet): Box[] {
  const rows = [...layout.nodes.values()].filter(({ form }) => form === 'row');
  return rows.filter(({ node }) => zone && contents.zones.get(node.name) === zone).map(({ box }) => box);
}

/** The zone's frame reaches out from under its nodes and around the disk. */
function extendZone(volume: VolumeView, disk: Box, sheet: Sheet): void {
  const [row] = rowsIn(volume.zone, sheet);
  if (!row || volume.isOnNode) return;
  const x = right(row) - 24;
  const box = { x, y: disk.y - 3, width: right(disk) - x, height: disk.height + 6 };
  sheet.add({
    id: `frame/zone/${volumeId(volume)}`,
    shape: 'zone',
    box,
    state: isZoneLost(volume.zone!, sheet) ? 'failed' : undefined,
  });
}

/** A zonal disk stands beside the workers of its zone. */
function freePlaceOutside(zone: string | undefined, sheet: Sheet): Box | undefined {
  const { outside, isWide } = sheet.layout;
  const rows = rowsIn(zone, sheet);
  const top = (rows[0] ?? outside).y;
  const size = { width: outside.width - 8, height: OUTSIDE_HEIGHT };
  for (let y = bottom(rows.at(-1) ?? outside) - size.height; isWide && y >= top; y -= 4) {
    const box = { x: right(outside) - size.width, y, ...size };
    if (sheet.isFree(box)) return box;
  }
  return undefined;
}
