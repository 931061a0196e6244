import type { Prompter } from '../cluster/ownership/capability.ts';

/** Shows what a context's credential command tells the user, until they have signed in. */
export class SignInNotice {
  readonly #name: string;
  readonly #prompter: Prompter | undefined;
  #outdated = new AbortController();
  #lastText: string | undefined;

  constructor(name: string, prompter: Prompter | undefined) {
    this.#name = name;
    this.#prompter = prompter;
  }

  show(text: string): void {
    // A command that fails is run again at each poll, which must not bring back a notice that the user has dismissed.
    if (text === this.#lastText) return;
    this.withdraw();
    this.#lastText = text;
    const title = `${this.#name} asks you to sign in`;
    this.#prompter?.notify({ id: 'sign-in', severity: 'warning', title, message: text }, this.#outdated.signal);
  }

  withdraw(): void {
    this.#outdated.abort();
    this.#outdated = new AbortController();
    this.#lastText = undefined;
  }
}
