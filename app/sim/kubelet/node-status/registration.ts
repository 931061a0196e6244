import type { HardwareRecords } from '../../machinery/nodes/hardware-records.ts';

const REGISTERED = 'kubelet-registered';

/**
 * Whether the kubelet's present process has registered its Node, which it does only once. This is saved with the cluster,
 * because reopening that is no restart of a kubelet. models pkg/kubelet: registrationCompleted
 */
export class Registration {
  readonly #records: Pick<HardwareRecords, 'get' | 'put' | 'delete'>;
  #isComplete: boolean;

  constructor(records: Pick<HardwareRecords, 'get' | 'put' | 'delete'>) {
    this.#records = records;
    this.#isComplete = records.get(REGISTERED) !== undefined;
  }

  get isComplete(): boolean {
    return this.#isComplete;
  }

  complete(): void {
    if (!this.#isComplete) this.#records.put(REGISTERED, {});
    this.#isComplete = true;
  }

  forget(): void {
    if (this.#isComplete) this.#records.delete(REGISTERED);
    this.#isComplete = false;
  }
}
