import type { KnownCaller } from "@leaderlab/etcd-core";

/** A successful login. */
export interface Login {
  readonly userName: string;
  readonly authRevision: number;
  /** The index of the login's log entry. */
  readonly raftIndex: number;
  /**
   * The token's random part, if it was generated in advance so that all members store the same
   * token.
   */
  readonly secret?: string | undefined;
}

/**
 * Returns a token's user, or undefined if the token is invalid or has expired. Call it for each
 * request, with the current auth revision.
 */
export type CallerResolver = (authRevision: number) => KnownCaller | undefined;

/** Creates tokens for logins, and verifies them. */
export interface TokenProvider {
  /** Generates the random part of a stateful token. Stateless providers such as JWT omit this. */
  generateSecret?(): string;
  /**
   * Issues a token, or throws an EtcdError. The same login and secret always produce the same
   * token.
   */
  assign(login: Login): string | Promise<string>;
  /** Verifies a token. The result is synchronous if `verifiesSync` is true. */
  read(token: string): CallerResolver | Promise<CallerResolver>;
  readonly verifiesSync: boolean;
  /**
   * Invalidates a user's tokens, or all tokens if `userName` is undefined. Stateless providers
   * ignore this.
   */
  invalidateTokens(userName: string | undefined): void;
}
