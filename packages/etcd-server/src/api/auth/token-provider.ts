import type { KnownCaller } from "@leaderlab/etcd-core";

/** A successful login. */
export interface Login {
  readonly userName: string;
  readonly authRevision: number;
  /** The index of the login's log entry. */
  readonly raftIndex: number;
  /** The token's random part, when several members have to know it. */
  readonly secret?: string | undefined;
}

/**
 * The user of a token: undefined when it is invalid or has expired. Call it for each request, with the auth store's
 * revision.
 */
export type Bearer = (authRevision: number) => KnownCaller | undefined;

/** Creates tokens for logins, and verifies them. */
export interface TokenProvider {
  /** The random part of a token that only those can verify who know it; absent: any member can verify each token. */
  drawSecret?(): string;
  /** Throws an EtcdError if none can be created. The same login with a secret gives the same token. */
  assign(login: Login): string | Promise<string>;
  /** Verifies the token of a call; whether synchronously is the same for every token. */
  read(token: string): Bearer | Promise<Bearer>;
  readonly readsAtOnce: boolean;
  /** Invalidates the tokens of a user, or of all (undefined), if that is possible. */
  endLogins(userName: string | undefined): void;
}
