import type { Clock, Random } from "@leaderlab/clock";
import type { Bearer, Login, TokenProvider } from "./token-provider.ts";

const letters = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ";
const letterCount = 16;

/** The token lifetime if `ttlSeconds` is 0. */
const defaultTtlSeconds = 300;

/** The maximum number of tokens. Beyond it, the least recently used one is evicted. */
const maxTokens = 100_000;

export interface SimpleTokensOptions {
  readonly clock: Pick<Clock, "now">;
  readonly random: Pick<Random, "nextUint32">;
  /** The idle timeout of a token, which each use resets. 0 selects the default of 300. */
  readonly ttlSeconds: number;
}

interface SimpleToken {
  readonly userName: string;
  expiresAtMs: number;
}

/**
 * etcd's simple tokens: 16 random letters and a raft index, such as `nhmxiVquuLNoPdWo.8`. They live
 * in memory, so a member that was down at login does not know them. They always carry the current
 * auth revision, so changes to users and roles do not invalidate them.
 *
 * Mirrors: tokenSimple in etcd server/auth/simple_token.go. Deviates: a token expires on time
 * rather than up to a second late, and one with a future index is rejected rather than awaited.
 */
export class SimpleTokens implements TokenProvider {
  readonly readsAtOnce = true;
  readonly #options: SimpleTokensOptions;
  readonly #ttlMs: number;
  /** Ordered by expiry time. Each use moves a token to the end. */
  readonly #tokens = new Map<string, SimpleToken>();

  constructor(options: SimpleTokensOptions) {
    this.#options = options;
    this.#ttlMs = (options.ttlSeconds || defaultTtlSeconds) * 1000;
  }

  assign({ userName, raftIndex, secret = this.drawSecret() }: Login): string {
    this.#evictExpired();
    const token = `${secret}.${raftIndex}`;
    this.#tokens.set(token, { userName, expiresAtMs: this.#options.clock.now() + this.#ttlMs });
    return token;
  }

  read(token: string): Bearer {
    return (authRevision) => {
      const found = this.#tokens.get(token);
      if (found === undefined) return undefined;
      const nowMs = this.#options.clock.now();
      this.#tokens.delete(token);
      if (nowMs > found.expiresAtMs) return undefined;
      found.expiresAtMs = nowMs + this.#ttlMs;
      this.#tokens.set(token, found);
      return { userName: found.userName, authRevision };
    };
  }

  endLogins(userName: string | undefined): void {
    if (userName === undefined) this.#tokens.clear();
    for (const [token, found] of this.#tokens) {
      if (found.userName === userName) this.#tokens.delete(token);
    }
  }

  #evictExpired(): void {
    const nowMs = this.#options.clock.now();
    for (const [token, { expiresAtMs }] of this.#tokens) {
      if (nowMs <= expiresAtMs && this.#tokens.size < maxTokens) return;
      this.#tokens.delete(token);
    }
  }

  drawSecret(): string {
    let secret = "";
    while (secret.length < letterCount) {
      // Rejection sampling: values from 52 to 63 are discarded, so that all letters are equally
      // likely.
      secret += letters[this.#options.random.nextUint32() >>> 26] ?? "";
    }
    return secret;
  }
}
