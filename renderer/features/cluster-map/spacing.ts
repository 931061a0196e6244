/** Heights in the Architecture view, from top to bottom. The gaps leave room for a hop's badge. */
export interface Spacing {
  readonly component: number;
  readonly aboveApi: number;
  readonly api: number;
  readonly aboveNodes: number;
  readonly nodeHeader: number;
  /** Of the kubelet, kube-proxy and the container runtime. */
  readonly agent: number;
  readonly aboveRuntime: number;
  readonly abovePods: number;
}

export const ROOMY: Spacing = {
  component: 48,
  aboveApi: 28,
  api: 38,
  aboveNodes: 28,
  nodeHeader: 28,
  agent: 28,
  aboveRuntime: 16,
  abovePods: 12,
};
export const REGULAR: Spacing = {
  component: 38,
  aboveApi: 18,
  api: 26,
  aboveNodes: 16,
  nodeHeader: 21,
  agent: 20,
  aboveRuntime: 12,
  abovePods: 6,
};
export const TIGHT: Spacing = {
  component: 33,
  aboveApi: 12,
  api: 20,
  aboveNodes: 12,
  nodeHeader: 17,
  agent: 18,
  aboveRuntime: 10,
  abovePods: 4,
};
