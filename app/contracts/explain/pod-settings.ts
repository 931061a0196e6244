// What a container was given, and from where.

const SETTING_TYPES = ['variable', 'file', 'command', 'arguments', 'user', 'filesystem', 'account', 'dns'] as const;
export type SettingType = (typeof SETTING_TYPES)[number];

/** How a step opens a Pod: `Pod/web`, `Pod/web/settings`, or `Pod/web/settings/dns` with the other rows folded. */
export const POD_PLACE = new RegExp(`^Pod/[^\\s/]+(?:/(settings)(?:/(${SETTING_TYPES.join('|')}))?)?$`);

export interface SettingSource {
  readonly kind: 'ConfigMap' | 'Secret' | 'Pod' | 'Image';
  readonly name: string;
}

/** Neither value is ever one that may have come from a Secret. Long values are cut. */
export interface PodSetting {
  readonly type: SettingType;
  readonly source: SettingSource;
  /** The key or field in the source. Empty for all keys of a source that is missing or cannot be read. */
  readonly key: string;
  readonly asked?: string | undefined;
  readonly missing?: 'object' | 'key' | undefined;
  readonly isOptional?: boolean | undefined;
  /** A variable's name or a file's path. */
  readonly name?: string | undefined;
  readonly actual?: string | undefined;
  /** `absent`: the container has no such variable or file. `unknown`: there is no container to read. */
  readonly state: 'current' | 'outdated' | 'absent' | 'unknown';
  /** The kubelet updates it in a running container. */
  readonly follows?: boolean | undefined;
}
