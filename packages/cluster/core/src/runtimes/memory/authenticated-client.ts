import { abortable } from "@leaderlab/clock";
import { AuthToken, isStaleToken } from "@leaderlab/election-client/auth-token";
import type { KeepAliveStream, KeyRange, LeaseId, WatchResult } from "@leaderlab/election-core";
import type { EtcdConnection } from "@leaderlab/lnd-node";
import type { Credentials } from "./etcd-messages.ts";
import { MemoryEtcdClient, type MemoryEtcdClientOptions } from "./memory-etcd-client.ts";

/** Creates a client for the simulated etcd, which logs in if there is a `user`. */
export function connectMemoryEtcd(
  options: MemoryEtcdClientOptions,
  user: Credentials | undefined,
): EtcdConnection {
  const client = new MemoryEtcdClient(options);
  return user === undefined ? client : new AuthenticatedClient(client, user);
}

/**
 * Sends a token with every call, as Go's client does. A call whose token is stale is repeated once
 * with a new one, and each stream begins with a login.
 */
class AuthenticatedClient implements EtcdConnection {
  readonly #client: MemoryEtcdClient;
  readonly #token: AuthToken;

  constructor(client: MemoryEtcdClient, user: Credentials) {
    this.#client = client;
    this.#token = new AuthToken(() => client.logIn(user));
  }

  async authenticate(signal?: AbortSignal): Promise<void> {
    await abortable(this.#token.renew(), signal);
  }

  get(request: Parameters<EtcdConnection["get"]>[0], signal?: AbortSignal) {
    return this.#call(() => this.#client.get(request, signal), signal);
  }

  txn(request: Parameters<EtcdConnection["txn"]>[0], signal?: AbortSignal) {
    return this.#call(() => this.#client.txn(request, signal), signal);
  }

  deleteRange(range: KeyRange, signal?: AbortSignal) {
    return this.#call(() => this.#client.deleteRange(range, signal), signal);
  }

  grant(ttlSeconds: number, signal?: AbortSignal) {
    return this.#call(() => this.#client.grant(ttlSeconds, signal), signal);
  }

  revoke(lease: LeaseId, signal?: AbortSignal) {
    return this.#call(() => this.#client.revoke(lease, signal), signal);
  }

  timeToLive(lease: LeaseId) {
    return this.#call(() => this.#client.timeToLive(lease), undefined);
  }

  async *watch(range: KeyRange, revision: number, signal: AbortSignal): AsyncIterable<WatchResult> {
    this.#client.token = await abortable(this.#token.renew(), signal);
    yield* this.#client.watch(range, revision, signal);
  }

  keepAlive(lease: LeaseId, signal: AbortSignal): KeepAliveStream {
    let stream: KeepAliveStream | undefined;
    let hasPendingSend = false;
    const open = async () => {
      this.#client.token = await abortable(this.#token.renew(), signal);
      stream = this.#client.keepAlive(lease, signal);
      if (hasPendingSend) stream.send();
      return stream;
    };
    return {
      get isOpen() {
        return stream === undefined ? false : stream.isOpen;
      },
      send() {
        hasPendingSend = true;
        stream?.send();
      },
      async *[Symbol.asyncIterator]() {
        yield* await open();
      },
    };
  }

  traceSession(lease: LeaseId) {
    return this.#client.traceSession(lease);
  }

  close(): void {
    this.#client.close();
  }

  async #call<T>(send: () => Promise<T>, signal: AbortSignal | undefined): Promise<T> {
    const token = await abortable(this.#token.current(), signal);
    try {
      this.#client.token = token;
      return await send();
    } catch (error) {
      if (!isStaleToken(error)) throw error;
    }
    this.#client.token = await abortable(this.#token.replace(token), signal);
    return send();
  }
}
