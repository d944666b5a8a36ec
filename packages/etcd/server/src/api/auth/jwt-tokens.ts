import { EtcdError } from "@leaderlab/etcd-core";
import { RpcError } from "@leaderlab/rpc";
import type { JWTPayload } from "jose";
import type { JwtKeys } from "./jwt-keys.ts";
import { keyTexts } from "./key-texts.ts";
import type { CallerResolver, Login, TokenProvider } from "./token-provider.ts";

/** Loads jose on first use, because most servers never handle a JWT. */
const loadJose = () => import("jose");

export interface JwtTokensOptions {
  /** The `alg` of RFC 7518: RS256, ES384, EdDSA … */
  readonly method: string;
  readonly keys: JwtKeys;
  readonly ttlMs: number;
  /** Returns the Unix time in milliseconds. */
  readonly unixNow: () => number;
}

/**
 * Issues and verifies JWTs with the claims `exp`, `revision` and `username`. They are stateless.
 * Any change to users or roles raises the auth revision and so invalidates earlier tokens.
 *
 * Mirrors: tokenJWT in etcd server/auth/jwt.go.
 */
export class JwtTokens implements TokenProvider {
  readonly verifiesSync = false;
  readonly #options: JwtTokensOptions;

  constructor(options: JwtTokensOptions) {
    this.#options = options;
  }

  async assign({ userName, authRevision }: Login): Promise<string> {
    const { keys, method, ttlMs, unixNow } = this.#options;
    if (keys.sign === undefined) throw new EtcdError("keyVerifiesOnly");
    const exp = Math.floor((unixNow() + ttlMs) / 1000);
    const { SignJWT } = await loadJose();
    const token = new SignJWT({ exp, revision: authRevision, username: userName });
    try {
      return await token.setProtectedHeader({ alg: method, typ: "JWT" }).sign(keys.sign);
    } catch {
      // The key has the right type but does not suit the algorithm, for example because of its
      // curve.
      throw new RpcError("UNKNOWN", keyTexts.keyInvalid);
    }
  }

  async read(token: string): Promise<CallerResolver> {
    const { keys, method, unixNow } = this.#options;
    const { jwtVerify } = await loadJose();
    try {
      const verifyOptions = { algorithms: [method], currentDate: new Date(unixNow()) };
      const { payload } = await jwtVerify(token, keys.verify, verifyOptions);
      return () => this.#toCaller(payload);
    } catch {
      return () => undefined;
    }
  }

  invalidateTokens(): void {}

  #toCaller({ exp, username, revision }: JWTPayload) {
    const isExpired = exp !== undefined && Math.floor(this.#options.unixNow() / 1000) >= exp;
    if (isExpired || typeof username !== "string" || typeof revision !== "number") return undefined;
    return { userName: username, authRevision: Math.trunc(revision) };
  }
}
