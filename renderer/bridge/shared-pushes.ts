import type { OrreryBridge, PushChannel, Pushes } from '../../app/contracts/ipc/index.ts';

type Source = Pick<OrreryBridge, 'on'>;
type Listener = (value: never) => void;

/** Subscribes once to each channel: Electron copies a pushed value, such as the whole cluster, for every subscription. */
class SharedPushes {
  readonly #source: Source;
  readonly #channels = new Map<PushChannel, { readonly listeners: Set<Listener>; readonly stop: () => void }>();

  constructor(source: Source) {
    this.#source = source;
  }

  on<C extends PushChannel>(channel: C, listener: (value: Pushes[C]) => void): () => void {
    const { listeners, stop } = this.#channels.get(channel) ?? this.#subscribe(channel);
    // One function may listen twice, and stop once.
    const own: Listener = (value) => listener(value);
    listeners.add(own);
    return () => {
      if (!listeners.delete(own) || listeners.size > 0) return;
      this.#channels.delete(channel);
      stop();
    };
  }

  #subscribe(channel: PushChannel): { listeners: Set<Listener>; stop: () => void } {
    const listeners = new Set<Listener>();
    const stop = this.#source.on(channel, (value) => {
      for (const listener of [...listeners]) listener(value as never);
    });
    this.#channels.set(channel, { listeners, stop });
    return { listeners, stop };
  }
}

const bySource = new WeakMap<Source, SharedPushes>();

export function pushesOf(source: Source): SharedPushes {
  if (!bySource.has(source)) bySource.set(source, new SharedPushes(source));
  return bySource.get(source)!;
}
