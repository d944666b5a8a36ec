import { AsyncQueue, LinkedAbortController } from "@leaderlab/clock";
import {
  deleteRangeMessage,
  rangeMessage,
  toDeleteRangeResult,
  toRangeResult,
  toTxnResult,
  toWatchResult,
  txnMessage,
  type WireDeleteRange,
  type WireRange,
  type WireTxn,
  type WireWatch,
  watchCreateMessage,
} from "@leaderlab/election-client/wire";
import {
  type EtcdClient,
  EtcdClientError,
  type KeepAlive,
  type KeyValue,
} from "@leaderlab/election-core";
import type { MethodDefinition } from "@leaderlab/proto";
import * as etcd from "@leaderlab/proto/etcd";
import {
  type Bidi,
  type Call,
  type Implementation,
  isExpected,
  toRpcError,
  type Unary,
} from "@leaderlab/rpc";
import { withSignal } from "./with-signal.ts";

/**
 * Creates an in-process client of this server with the permissions of `call`'s user. Its requests
 * do not count as gRPC requests.
 *
 * Mirrors: etcd api/v3client, on which v3election and v3lock run.
 */
export function createLocalClient(
  implementations: readonly Implementation[],
  call: Call,
): EtcdClient {
  const services = new LocalServices(implementations, call);
  const { kv, lease } = etcd;
  return {
    get: async (request, signal) =>
      toRangeResult(
        await services.unary<WireRange>(kv.methods.Range, rangeMessage(request), signal),
      ),
    txn: async (request, signal) =>
      toTxnResult(await services.unary<WireTxn>(kv.methods.Txn, txnMessage(request), signal)),
    deleteRange: async (range, signal) =>
      toDeleteRangeResult(
        await services.unary<WireDeleteRange>(
          kv.methods.DeleteRange,
          deleteRangeMessage(range),
          signal,
        ),
      ),
    watch: (range, startRevision, signal) =>
      watch(services, watchCreateMessage(range, startRevision), signal),
    async grant(ttlSeconds, signal) {
      const granted = await services.unary<etcd.LeaseGrantResponse>(
        lease.methods.LeaseGrant,
        { TTL: ttlSeconds },
        signal,
      );
      return { id: BigInt(granted.ID), ttlSeconds: Number(granted.TTL) };
    },
    keepAlive(id, signal) {
      const requests = new AsyncQueue<object>({ capacity: 1024, signal });
      const responses = services.bidi<etcd.LeaseKeepAliveResponse>(
        lease.methods.LeaseKeepAlive,
        requests,
        signal,
      );
      return {
        send: () => void requests.push({ ID: id.toString() }),
        [Symbol.asyncIterator]: () => toKeepAlives(responses),
      };
    },
    async revoke(id, signal) {
      await services.unary(lease.methods.LeaseRevoke, { ID: id.toString() }, signal);
    },
  };
}

/** Converts the election package's key-value type to the wire type. */
export function toWireKeyValue(kv: KeyValue): etcd.KeyValueInput {
  return {
    key: kv.key,
    create_revision: kv.createRevision,
    mod_revision: kv.modRevision,
    version: kv.version,
    value: kv.value,
    lease: kv.lease.toString(),
  };
}

async function* watch(services: LocalServices, create: object, signal: AbortSignal) {
  async function* requests() {
    yield create;
  }
  const responses = services.bidi<WireWatch>(etcd.watch.methods.Watch, requests(), signal);
  for await (const response of responses) yield toWatchResult(response);
}

async function* toKeepAlives(
  responses: AsyncIterable<etcd.LeaseKeepAliveResponse>,
): AsyncGenerator<KeepAlive> {
  for await (const { TTL } of responses) yield { ttlSeconds: Number(TTL) };
}

type Method = Pick<MethodDefinition, "path">;

/** Calls this server's handlers as a client would, passing each message through the wire codecs. */
class LocalServices {
  readonly #implementations: readonly Implementation[];
  readonly #call: Call;

  constructor(implementations: readonly Implementation[], call: Call) {
    this.#implementations = implementations;
    this.#call = call;
  }

  async unary<Response>(
    method: Method,
    request: object,
    signal: AbortSignal | undefined,
  ): Promise<Response> {
    signal?.throwIfAborted();
    const { codec, handler } = this.#endpoint<Unary<unknown, unknown>>(method);
    try {
      // Cleanup after a canceled campaign or lock must not inherit that cancellation.
      const call = withSignal(this.#call, signal ?? new AbortController().signal);
      const response = await handler(codec.decodeRequest(codec.encodeRequest(request)), call);
      return codec.decodeResponse(codec.encodeResponse(response)) as Response;
    } catch (thrown) {
      throw toClientError(thrown);
    }
  }

  async *bidi<Response>(
    method: Method,
    requests: AsyncIterable<object>,
    signal: AbortSignal,
  ): AsyncGenerator<Response> {
    signal.throwIfAborted();
    const { codec, handler } = this.#endpoint<Bidi<unknown, unknown>>(method);
    const closeController = new LinkedAbortController(signal);
    async function* decodeRequests() {
      for await (const request of requests) yield codec.decodeRequest(codec.encodeRequest(request));
    }
    try {
      for await (const response of handler(
        decodeRequests(),
        withSignal(this.#call, closeController.signal),
      )) {
        yield codec.decodeResponse(codec.encodeResponse(response)) as Response;
      }
    } catch (thrown) {
      signal.throwIfAborted();
      throw toClientError(thrown);
    } finally {
      closeController.abort();
    }
    signal.throwIfAborted();
  }

  #endpoint<Handler>({ path }: Method) {
    for (const { endpoints } of this.#implementations) {
      const endpoint = endpoints.find(({ method }) => method.path === path);
      if (endpoint?.handler === undefined) continue;
      return { codec: endpoint.method, handler: endpoint.handler as Handler };
    }
    throw new Error(`${path} is not served here`);
  }
}

/**
 * Converts an expected error to what a client would see. Unexpected errors pass through unchanged.
 */
function toClientError(thrown: unknown): unknown {
  if (!isExpected(thrown)) return thrown;
  const { code, message } = toRpcError(thrown);
  // UNAVAILABLE would invite a retry, but an in-process call has no connection that could recover.
  const clientCode = code === "UNAVAILABLE" ? "UNKNOWN" : code;
  return new EtcdClientError(clientCode, message, { cause: thrown });
}
