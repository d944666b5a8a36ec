import { EtcdClientError, texts } from "@leaderlab/election-core";

/** The etcd errors that can be fixed by fetching a new token. */
const staleTokenTexts: readonly string[] = [
  texts.invalidAuthToken,
  texts.userNameEmpty,
  texts.authOldRevision,
];

/** Limits a login of a client that has no request timeout. Every later call waits for that login. */
export const loginTimeoutMs = 30_000;

/**
 * Caches the auth token that is sent with every request. The token is fetched before the first
 * call, and again for each new stream, because a stream fails when its token expires.
 *
 * Mirrors: etcd clientv3, retry_interceptor.go and client.go getToken.
 */
export class AuthToken {
  readonly #fetch: () => Promise<string>;
  #token: Promise<string> | undefined;
  #pendingRenewal: Promise<string> | undefined;

  /**
   * `fetch` requests a token from etcd. Calls to it never overlap, and it must time out on its own.
   */
  constructor(fetch: () => Promise<string>) {
    this.#fetch = fetch;
  }

  /**
   * Returns the cached token, fetching one if needed. The token is "" if etcd has authentication
   * disabled.
   */
  current(): Promise<string> {
    return this.#token ?? this.renew();
  }

  /** Fetches a new token. Concurrent callers share one request. */
  renew(): Promise<string> {
    this.#pendingRenewal ??= this.#fetchToken().finally(() => {
      this.#pendingRenewal = undefined;
    });
    this.#token = this.#pendingRenewal;
    return this.#pendingRenewal;
  }

  /**
   * Returns a replacement for a token that etcd has rejected, unless another caller already renewed
   * it.
   */
  async replace(staleToken: string): Promise<string> {
    const cached = await this.current();
    return cached === staleToken ? await this.renew() : cached;
  }

  async #fetchToken(): Promise<string> {
    try {
      return await this.#fetch();
    } catch (error) {
      if (error instanceof EtcdClientError && error.message === texts.authNotEnabled) return "";
      this.#token = undefined;
      throw error;
    }
  }
}

/**
 * Returns true if etcd rejected the request's token, in which case it is safe to retry with a new
 * token.
 */
export function isStaleToken(error: unknown): boolean {
  return error instanceof EtcdClientError && staleTokenTexts.includes(error.message);
}
