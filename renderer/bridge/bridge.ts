import type {
  ErrorData,
  OrreryBridge,
  PushChannel,
  Pushes,
  RequestChannel,
  Requests,
} from '../../app/contracts/ipc/index.ts';
import { pushesOf } from './shared-pushes.ts';

declare global {
  interface Window {
    readonly orrery?: OrreryBridge;
  }
}

/** An answer that was a refusal: what happened and what to do. */
export class RequestError extends Error {
  readonly code: string;
  readonly remedy: string | undefined;

  constructor({ code, message, remedy }: ErrorData) {
    super(message);
    this.code = code;
    this.remedy = remedy;
  }
}

/** What the window's state talks through. */
export interface Bridge {
  request<C extends RequestChannel>(
    channel: C,
    ...payload: Requests[C][0] extends void ? [] : [Requests[C][0]]
  ): Promise<Requests[C][1]>;
  on<C extends PushChannel>(channel: C, listener: (value: Pushes[C]) => void): () => void;
}

/** Talks through `window.orrery`, which the preload script or a test's `FakeBridge` provides. */
export const bridge: Bridge = {
  async request(channel, ...payload) {
    const answer = await window.orrery!.request(channel, ...payload);
    if (answer.ok) return answer.value;
    throw new RequestError(answer.error);
  },
  on: (channel, listener) => pushesOf(window.orrery!).on(channel, listener),
};
