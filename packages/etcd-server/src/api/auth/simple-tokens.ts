import type { Clock, Random } from "@leaderlab/clock";
import type { Bearer, Login, TokenProvider } from "./token-provider.ts";

const letters = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ";
const letterCount = 16;

/** The lifetime of a token when 0 seconds are requested. */
const defaultTtlSeconds = 300;

/** The maximum number of tokens; beyond it the one that has been unused the longest ends. */
const maxTokens = 100_000;

export interface SimpleTokensOptions {
  readonly clock: Pick<Clock, "now">;
  readonly random: Pick<Random, "nextUint32">;
  /** Each use restarts it; 0 means 300. */
  readonly ttlSeconds: number;
}

interface SimpleToken {
  readonly userName: string;
  endsMs: number;
}

/**
 * etcd's tokens of 16 letters and a number, `nhmxiVquuLNoPdWo.8`, known only to the members that run when it is
 * created. The holder counts as logged in at this moment, so changes of users and roles do not invalidate them.
 *
 * Mirrors: tokenSimple in etcd server/auth/simple_token.go. Deviates: a token expires exactly, etcd's up to a second
 * later; and one with a future number is refused at once, while etcd waits for that number.
 */
export class SimpleTokens implements TokenProvider {
  readonly readsAtOnce = true;
  readonly #options: SimpleTokensOptions;
  readonly #ttlMs: number;
  /** In the order in which they expire: each use moves a token to the end. */
  readonly #tokens = new Map<string, SimpleToken>();

  constructor(options: SimpleTokensOptions) {
    this.#options = options;
    this.#ttlMs = (options.ttlSeconds || defaultTtlSeconds) * 1000;
  }

  assign({ userName, raftIndex, secret = this.drawSecret() }: Login): string {
    this.#dropEnded();
    const token = `${secret}.${raftIndex}`;
    this.#tokens.set(token, { userName, endsMs: this.#options.clock.now() + this.#ttlMs });
    return token;
  }

  read(token: string): Bearer {
    return (authRevision) => {
      const found = this.#tokens.get(token);
      if (found === undefined) return undefined;
      const nowMs = this.#options.clock.now();
      this.#tokens.delete(token);
      if (nowMs > found.endsMs) return undefined;
      found.endsMs = nowMs + this.#ttlMs;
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

  #dropEnded(): void {
    const nowMs = this.#options.clock.now();
    for (const [token, { endsMs }] of this.#tokens) {
      if (nowMs <= endsMs && this.#tokens.size < maxTokens) return;
      this.#tokens.delete(token);
    }
  }

  drawSecret(): string {
    let drawn = "";
    while (drawn.length < letterCount) {
      // Of the 64 numbers, those without a letter are drawn again, so that all letters are equally likely.
      drawn += letters[this.#options.random.nextUint32() >>> 26] ?? "";
    }
    return drawn;
  }
}
