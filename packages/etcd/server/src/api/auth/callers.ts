import type { Caller } from "@leaderlab/etcd-core";
import type { Call } from "@leaderlab/rpc";
import type { CallerResolver, TokenProvider } from "./token-provider.ts";

export interface CallersOptions {
  readonly tokens: TokenProvider;
  /** Whether the common name of a client certificate counts as a user name (`--client-cert-auth`). */
  readonly usesCertificates: boolean;
}

/**
 * Identifies the user behind a call by its token, or else by its client certificate.
 *
 * Mirrors: AuthInfoFromCtx and AuthInfoFromTLS in etcd server/auth/store.go.
 */
export class Callers {
  readonly #options: CallersOptions;
  /** Caches the results of `prepare`, for tokens that are verified asynchronously. */
  readonly #resolvers = new WeakMap<Call, CallerResolver>();

  constructor(options: CallersOptions) {
    this.#options = options;
  }

  /** Verifies a call's token. Await it before `identify` if the provider is asynchronous. */
  async prepare(call: Call): Promise<void> {
    const token = readToken(call);
    if (token !== undefined) this.#resolvers.set(call, await this.#options.tokens.read(token));
  }

  /** Returns the caller. Call it for each request, because a token can expire during a stream. */
  identify(call: Call, authRevision: number): Caller {
    const token = readToken(call);
    if (token !== undefined) {
      const resolveCaller =
        this.#resolvers.get(call.origin ?? call) ?? this.#options.tokens.read(token);
      const caller = typeof resolveCaller === "function" ? resolveCaller(authRevision) : undefined;
      return caller ?? "invalidToken";
    }
    const userName = this.#options.usesCertificates ? call.commonName : undefined;
    return userName === undefined ? "anonymous" : { userName, authRevision };
  }

  /**
   * Returns whether the call's token is newer than this member's state, because another member
   * issued it. A simple token ends in the log index of its login, and a JWT carries the auth
   * revision. Mirrors: the wait for the token's index in isValidSimpleToken.
   */
  hasTokenAheadOf(call: Call, appliedIndex: number, authRevision: number): boolean {
    const token = readToken(call);
    if (token === undefined) return false;
    const verifiedCaller = this.#resolvers.get(call)?.(authRevision);
    if (verifiedCaller !== undefined) return verifiedCaller.authRevision > authRevision;
    return Number(/^[^.]*\.(\d+)$/.exec(token)?.[1]) > appliedIndex;
  }
}

/** Returns the first token. The gateway forwards the `Authorization` header, which may name a scheme. */
function readToken(call: Call): string | undefined {
  const value = call.metadata("token")[0] ?? call.metadata("authorization")[0];
  return value?.replace(/^Bearer /, "");
}
