import Box from '@lucide/svelte/icons/box';
import CalendarClock from '@lucide/svelte/icons/calendar-clock';
import Camera from '@lucide/svelte/icons/camera';
import Copy from '@lucide/svelte/icons/copy';
import Database from '@lucide/svelte/icons/database';
import DoorOpen from '@lucide/svelte/icons/door-open';
import FileText from '@lucide/svelte/icons/file-text';
import Folder from '@lucide/svelte/icons/folder';
import Grid2x2 from '@lucide/svelte/icons/grid-2x2';
import HardDrive from '@lucide/svelte/icons/hard-drive';
import IdCard from '@lucide/svelte/icons/id-card';
import KeyRound from '@lucide/svelte/icons/key-round';
import Layers from '@lucide/svelte/icons/layers';
import LifeBuoy from '@lucide/svelte/icons/life-buoy';
import Link from '@lucide/svelte/icons/link';
import ListChecks from '@lucide/svelte/icons/list-checks';
import ListOrdered from '@lucide/svelte/icons/list-ordered';
import LogIn from '@lucide/svelte/icons/log-in';
import Network from '@lucide/svelte/icons/network';
import Plug from '@lucide/svelte/icons/plug';
import Puzzle from '@lucide/svelte/icons/puzzle';
import Scaling from '@lucide/svelte/icons/scaling';
import ScrollText from '@lucide/svelte/icons/scroll-text';
import Server from '@lucide/svelte/icons/server';
import Shield from '@lucide/svelte/icons/shield';
import Split from '@lucide/svelte/icons/split';
import Ticket from '@lucide/svelte/icons/ticket';
import User from '@lucide/svelte/icons/user';
import Users from '@lucide/svelte/icons/users';

const ICONS: ReadonlyMap<string, typeof Box> = new Map([
  ['Pod', Box],
  ['Deployment', Layers],
  ['ReplicaSet', Copy],
  ['StatefulSet', ListOrdered],
  ['DaemonSet', Grid2x2],
  ['Job', ListChecks],
  ['CronJob', CalendarClock],
  ['HorizontalPodAutoscaler', Scaling],
  ['PodDisruptionBudget', LifeBuoy],
  ['Service', Network],
  ['Port', Plug],
  ['Ingress', LogIn],
  ['Gateway', DoorOpen],
  ['HTTPRoute', Split],
  ['GRPCRoute', Split],
  ['NetworkPolicy', Shield],
  ['ConfigMap', FileText],
  ['Secret', KeyRound],
  ['PersistentVolumeClaim', Ticket],
  ['PersistentVolume', HardDrive],
  ['StorageClass', Database],
  ['VolumeSnapshot', Camera],
  ['ServiceAccount', IdCard],
  ['Role', ScrollText],
  ['ClusterRole', ScrollText],
  ['RoleBinding', Link],
  ['ClusterRoleBinding', Link],
  ['User', User],
  ['Group', Users],
  ['Node', Server],
  ['Namespace', Folder],
]);

/** Other kinds, such as custom resources, share one icon. */
export const iconOfKind = (kind: string): typeof Box => ICONS.get(kind) ?? Puzzle;
