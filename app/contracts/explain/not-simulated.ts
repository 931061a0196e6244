/** Something that works on a real cluster and that the simulator does not model. Never used for the learner's mistakes. */
export interface NotSimulated {
  readonly kind: 'image' | 'package' | 'tool' | 'syntax' | 'directive' | 'annotation' | 'flag' | 'field' | 'limit';
  /** The subject of "... is not simulated": `the package jq`. */
  readonly what: string;
  /** The way forward, as a sentence. It must also hold in an exam, so it does not advise kind. */
  readonly remedy?: string;
  /** The image whose stand-in is the limit. */
  readonly standIn?: string;
  /** An image that failed to pull. The simulator cannot tell whether it is real or a typo. */
  readonly unknownImage?: string;
  /** That image is one letter from a known name, or has a tag that its known repository lacks. */
  readonly isLikelyTypo?: boolean;
  readonly pod?: { readonly namespace: string; readonly name: string };
}
