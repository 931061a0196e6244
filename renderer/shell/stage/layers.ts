import type { Component } from 'svelte';
import type { LayerName } from '../../../app/contracts/lab/view.ts';
import ClusterMap from '../../features/cluster-map/ClusterMap.svelte';
import TrafficLayer from '../../features/traffic/TrafficLayer.svelte';
import ResourcesLayer from '../../features/resources/ResourcesLayer.svelte';
import StorageLayer from '../../features/storage/StorageLayer.svelte';
import type { LayerProps } from '../../diagram/layer-props.ts';

export interface Layer {
  readonly id: LayerName;
  readonly label: string;
  readonly component: Component<LayerProps, object, 'zoom'>;
}

/** The layers of the Architecture view. The first is the default. */
export const LAYERS: readonly Layer[] = [
  // One line for each layer.
  { id: 'components', label: 'Components', component: ClusterMap },
  { id: 'traffic', label: 'Traffic', component: TrafficLayer },
  { id: 'resources', label: 'Resources', component: ResourcesLayer },
  { id: 'storage', label: 'Storage', component: StorageLayer },
];
