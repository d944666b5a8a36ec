import type { Clock, Random } from "@leaderlab/clock";
import type { CallerResolver, Login, TokenProvider } from "./token-provider.ts";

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
 * Issues etcd's simple tokens, which consist of 16 random letters and a raft index, such as
 * `nhmxiVquuLNoPdWo.8`. Tokens are kept in memory, so a member that was down during a login rejects
 * that login's token. A token always resolves to the current auth revision, so changes to users and
 * roles do not invalidate it.
 *
 * Mirrors: tokenSimple in etcd server/auth/simple_token.go. Deviates: tokens expire on time instead
 * of up to a second late, and a token with a future index is rejected instead of awaited.
 */
export class SimpleTokens implements TokenProvider {
  readonly verifiesSync = true;
  readonly #options: SimpleTokensOptions;
  readonly #ttlMs: number;
  /** Ordered by expiry time. Each use moves a token to the end. */
  readonly #tokens = new Map<string, SimpleToken>();

  constructor(options: SimpleTokensOptions) {
    this.#options = options;
    this.#ttlMs = (options.ttlSeconds || defaultTtlSeconds) * 1000;
  }

  assign({ userName, raftIndex, secret = this.generateSecret() }: Login): string {
    this.#evictExpired();
    const token = `${secret}.${raftIndex}`;
    this.#tokens.set(token, { userName, expiresAtMs: this.#options.clock.now() + this.#ttlMs });
    return token;
  }

  read(token: string): CallerResolver {
    return (authRevision) => {
      const entry = this.#tokens.get(token);
      if (entry === undefined) return undefined;
      const nowMs = this.#options.clock.now();
      this.#tokens.delete(token);
      if (nowMs > entry.expiresAtMs) return undefined;
      entry.expiresAtMs = nowMs + this.#ttlMs;
      this.#tokens.set(token, entry);
      return { userName: entry.userName, authRevision };
    };
  }

  invalidateTokens(userName: string | undefined): void {
    if (userName === undefined) this.#tokens.clear();
    for (const [token, entry] of this.#tokens) {
      if (entry.userName === userName) this.#tokens.delete(token);
    }
  }

  #evictExpired(): void {
    const nowMs = this.#options.clock.now();
    for (const [token, { expiresAtMs }] of this.#tokens) {
      if (nowMs <= expiresAtMs && this.#tokens.size < maxTokens) return;
      this.#tokens.delete(token);
    }
  }

  generateSecret(): string {
    let secret = "";
    while (secret.length < letterCount) {
      // Rejection sampling: values from 52 to 63 are discarded, so that all letters are equally
      // likely.
      secret += letters[this.#options.random.nextUint32() >>> 26] ?? "";
    }
    return secret;
  }
}
