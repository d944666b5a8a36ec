import type { Caller } from "@leaderlab/etcd-core";
import type { Call } from "@leaderlab/rpc";
import type { Bearer, TokenProvider } from "./token-provider.ts";

export interface CallersOptions {
  readonly tokens: TokenProvider;
  /** Whether the common name of a client's certificate is a user name: `--client-cert-auth`. */
  readonly usesCertificates: boolean;
}

/**
 * Finds the user who makes a call: by a token, or else by the certificate of the connection.
 *
 * Mirrors: AuthInfoFromCtx and AuthInfoFromTLS in etcd server/auth/store.go.
 */
export class Callers {
  readonly #options: CallersOptions;
  /** For calls whose token takes time to verify. */
  readonly #bearers = new WeakMap<Call, Bearer>();

  constructor(options: CallersOptions) {
    this.#options = options;
  }

  /** Must be awaited before a call is answered, if verifying tokens takes time. */
  async prepare(call: Call): Promise<void> {
    const token = tokenOf(call);
    if (token !== undefined) this.#bearers.set(call, await this.#options.tokens.read(token));
  }

  /** Evaluated for each request: a token may expire during a stream. */
  callerOf(call: Call, authRevision: number): Caller {
    const token = tokenOf(call);
    if (token !== undefined) {
      const bearer = this.#bearers.get(call.origin ?? call) ?? this.#options.tokens.read(token);
      const caller = typeof bearer === "function" ? bearer(authRevision) : undefined;
      return caller ?? "invalidToken";
    }
    const userName = this.#options.usesCertificates ? call.commonName : undefined;
    return userName === undefined ? "anonymous" : { userName, authRevision };
  }
}

/** The first value counts. The gateway forwards the `Authorization` header; some of its clients put a scheme first. */
function tokenOf(call: Call): string | undefined {
  const [value] = [...call.metadata("token"), ...call.metadata("authorization")];
  return value?.replace(/^Bearer /, "");
}
