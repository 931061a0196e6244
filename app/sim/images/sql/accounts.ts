import type { FileSystem } from '../../linux/filesystem/filesystem.ts';

/** Who may log in. Variables set this once, for an empty data directory. After that only SQL changes it. */
export interface Accounts {
  /** By PostgreSQL's role, or by MySQL's `user@host`. Null: no password is accepted. */
  readonly passwords: Readonly<Record<string, string | null>>;
  /** MySQL: the databases that an account may use, or `*`. One that is not listed, such as root, may use all. */
  readonly grants?: Readonly<Record<string, readonly string[]>>;
  /** PostgreSQL asks nobody for a password. */
  readonly trustsAll?: boolean;
}

/** Accounts in a file of the data directory, so that they outlive the container and its variables. */
export class AccountStore {
  readonly #files: FileSystem;
  readonly #path: string;
  readonly #fromVariables: () => Accounts;

  constructor(files: FileSystem, path: string, fromVariables: () => Accounts) {
    this.#files = files;
    this.#path = path;
    this.#fromVariables = fromVariables;
  }

  /** Also for data of an earlier Orrery, which stored no accounts. */
  initialize(): void {
    if (!this.#files.isFile(this.#path)) this.#write(this.#fromVariables());
  }

  read(): Accounts {
    return this.#files.isFile(this.#path)
      ? (JSON.parse(this.#files.readText(this.#path)) as Accounts)
      : this.#fromVariables();
  }

  has(account: string): boolean {
    return Object.hasOwn(this.read().passwords, account);
  }

  setPassword(account: string, password: string | null): void {
    const accounts = this.read();
    this.#write({ ...accounts, passwords: { ...accounts.passwords, [account]: password } });
  }

  setGrants(account: string, databases: readonly string[]): void {
    const accounts = this.read();
    this.#write({ ...accounts, grants: { ...accounts.grants, [account]: databases } });
  }

  #write(accounts: Accounts): void {
    this.#files.write(this.#path, JSON.stringify(accounts));
  }
}
