import { isIP } from "node:net";
import { rootCertificates } from "node:tls";
import type { Clock } from "@leaderlab/clock";
import { checkOptions, is, type OptionTable, type WithDurations } from "@leaderlab/options";
import type * as npmEtcd3 from "etcd3";
import type { DialBackoff } from "./dial-backoff.ts";
import { allowsProxy, type Endpoint, parseEndpoint } from "./endpoint.ts";
import type { EtcdClient } from "./etcd-client.ts";
import type { GrpcChannel, GrpcMetadata, GrpcService } from "./grpc-calls.ts";
import { type Connection, GrpcEtcdClient, type ServiceName } from "./grpc-etcd-client.ts";
import { createIpChannelFactory } from "./ip-channel.ts";
import { keepConnected } from "./keep-connected.ts";
import { loadEtcd3, type PooledClient } from "./load-etcd3.ts";

const defaultDialTimeoutMs = 5000;

/** Matches lnd's timeout for a database operation. */
const defaultRequestTimeoutMs = 30_000;

/** Options for `createEtcd3Client`. */
export interface Etcd3ClientOptions {
  /**
   * One or more endpoints: `host:port`, or a URL with the scheme `http`, `https`, `unix` or `unixs`.
   * The path of an HTTP URL is ignored.
   *
   * Calls rotate over the endpoints that are connected, as in Go's client. One that hangs with its
   * connection open keeps its share of the calls, which time out. To drop such a connection, set
   * "grpc.keepalive_time_ms" in `channelOptions`.
   *
   * `https_proxy` and `no_proxy` apply to remote hosts. Loopback addresses never use a proxy, and
   * `http_proxy` is ignored.
   */
  readonly endpoints: readonly string[];
  /** The clock that timeouts run on. */
  readonly clock: Clock;
  /** Enables TLS on every endpoint. All values are PEM; `ca` defaults to Node's root certificates. */
  readonly tls?: { readonly ca?: Buffer; readonly cert?: Buffer; readonly key?: Buffer };
  /** Credentials for an etcd that has authentication enabled. */
  readonly user?: { readonly name: string; readonly password: string };
  /** How long a call waits for a connection before it fails with UNAVAILABLE. Default: 5000. */
  readonly dialTimeoutMs?: number;
  /**
   * How long a unary call waits for its response before it fails with DEADLINE_EXCEEDED. With
   * Infinity, only the call's signal ends the wait, although a login still fails after 30 s. Default: 30000.
   */
  readonly requestTimeoutMs?: number;
  /** Ends watches whose member has had no leader for 2 to 3 s, like WithRequireLeader. Default: false. */
  readonly requireLeader?: boolean;
  /**
   * Creates each endpoint's backoff, to reconnect as slowly as Go, and like Go also while no call is
   * pending. Default: a call retries within a second.
   */
  readonly createDialBackoff?: () => DialBackoff;
  /**
   * grpc-js channel options, such as "grpc.keepalive_time_ms". A `channelFactoryOverride` creates
   * the channel itself, and is the only way to skip verifying the server's certificate.
   */
  readonly channelOptions?: object;
}

const clientOptionTable: OptionTable<Etcd3ClientOptions> = {
  endpoints: is.required(is.list(is.string, '["127.0.0.1:2379"]')),
  clock: is.required(is.clock),
  tls: { ca: true, cert: true, key: true },
  user: { name: is.required(is.string), password: is.required(is.string) },
  dialTimeoutMs: is.milliseconds,
  requestTimeoutMs: is.milliseconds,
  requireLeader: is.boolean,
  createDialBackoff: is.callback,
  channelOptions: is.object,
};

/** An EtcdClient that talks to etcd over gRPC. */
export interface Etcd3Client extends EtcdClient {
  /** Logs in, so that a wrong password is reported before the first call. Does nothing without a user. */
  authenticate(signal?: AbortSignal): Promise<void>;
  /** Closes the connections. Pending and future calls reject with CANCELLED. */
  close(): void;
}

/**
 * Creates a gRPC client for etcd, which connects on the first call. It never retries a call, except
 * once after renewing a rejected auth token, and it rejects with etcd's own codes and messages.
 *
 * grpc-js cannot abandon a connection attempt. If the peer drops all packets, calls fail after the
 * dial timeout, but the socket outlives `close` until TCP times out.
 *
 * Only the generated services and channels of the etcd3 package are used. Its high-level calls retry
 * requests, open circuit breakers, cannot be cancelled, and drop the gRPC code from errors.
 *
 * @example
 * const client = createEtcd3Client({ endpoints: ["127.0.0.1:2379"], clock: createRealClock() });
 * const { kvs } = await client.get({ key: toBytes("config") });
 * client.close();
 */
export function createEtcd3Client(given: WithDurations<Etcd3ClientOptions>): Etcd3Client {
  const options = checkOptions("createEtcd3Client", given, clientOptionTable);
  if (options.endpoints.length === 0) {
    throw new RangeError(
      'createEtcd3Client: endpoints is empty. Pass one such as "127.0.0.1:2379".',
    );
  }
  return new GrpcEtcdClient({
    ...options,
    connections: options.endpoints.map((endpoint) => new Etcd3Connection(endpoint, options)),
    dialTimeoutMs: options.dialTimeoutMs ?? defaultDialTimeoutMs,
    requestTimeoutMs: options.requestTimeoutMs ?? defaultRequestTimeoutMs,
  });
}

/** The connection to one endpoint. All services share one channel. */
class Etcd3Connection implements Connection {
  readonly backoff: DialBackoff | undefined;
  readonly #endpoint: Endpoint;
  readonly #options: Etcd3ClientOptions;
  #client: PooledClient | undefined;
  #channel: GrpcChannel | undefined;
  #stopRedialing: (() => void) | undefined;

  constructor(endpoint: string, options: Etcd3ClientOptions) {
    this.backoff = options.createDialBackoff?.();
    this.#endpoint = parseEndpoint(endpoint);
    this.#options = options;
    // Report an invalid key or certificate now rather than on the first call.
    if (options.tls !== undefined) this.#client = this.#createClient();
  }

  async service(name: ServiceName): Promise<{ service: GrpcService; metadata: GrpcMetadata }> {
    this.#client ??= this.#createClient();
    return await this.#client.withConnection(name, ({ client, metadata }) => {
      const channel = client.getChannel();
      this.#channel = channel;
      if (this.backoff !== undefined) {
        this.#stopRedialing ??= keepConnected(channel, this.backoff, this.#options.clock);
      }
      // The methods need the client as `this`.
      const methods = client as unknown;
      const service = {
        unary: methods as GrpcService["unary"],
        duplex: methods as GrpcService["duplex"],
        channel,
      };
      return { service, metadata };
    });
  }

  close(): void {
    this.#stopRedialing?.();
    // A call that is still getting its channel must not start the redialing.
    this.#stopRedialing = () => {};
    // Close the channel first, because etcd3 waits a second for one that is still connecting.
    this.#channel?.close();
    this.#client?.close();
  }

  #createClient(): PooledClient {
    const { tls, channelOptions } = this.#options;
    const { address, host, requiresTls } = this.#endpoint;
    const isTlsToIp = (requiresTls || tls !== undefined) && isIP(host) !== 0;
    const channel = () => this.#channel;
    const Etcd3 = loadEtcd3(channelOptions);
    return new Etcd3({
      hosts: requiresTls ? `https://${address}` : address,
      faultHandling: { host: () => passThroughPolicy, global: passThroughPolicy },
      ...(tls && { credentials: toCredentials(tls) }),
      grpcOptions: {
        // Callers do their own retries, so a call without a connection must fail fast.
        "grpc.enable_retries": 0,
        "grpc.initial_reconnect_backoff_ms": 100,
        // grpc-js waits in real time, which must not add to a backoff on our own clock.
        "grpc.max_reconnect_backoff_ms": this.backoff === undefined ? 1000 : 200,
        // Each client has its own sockets, and they close with its channel.
        "grpc.use_local_subchannel_pool": 1,
        "grpc.max_receive_message_length": -1,
        "grpc.max_send_message_length": -1,
        "grpc.enable_http_proxy": allowsProxy(this.#endpoint, process.env) ? 1 : 0,
        ...(isTlsToIp && { channelFactoryOverride: createIpChannelFactory(host, tls) }),
        ...channelOptions,
        // Called for each service's client: the first one creates the channel, the others reuse it.
        get channelOverride() {
          return channel();
        },
      },
    });
  }
}

type FaultHandling = NonNullable<npmEtcd3.IOptions["faultHandling"]>;
type Policy = NonNullable<FaultHandling["global"]>;

const noopEvent = () => ({ dispose() {} });
const neverAbortedSignal = new AbortController().signal;

/** Never repeats calls and never opens a circuit, unlike npm etcd3's defaults. */
const passThroughPolicy = {
  onSuccess: noopEvent,
  onFailure: noopEvent,
  execute: async (call) => await call({ signal: neverAbortedSignal }),
} as Partial<Policy> as Policy;

function toCredentials(tls: NonNullable<Etcd3ClientOptions["tls"]>) {
  const { ca, cert, key } = tls;
  return {
    rootCertificate: ca ?? Buffer.from(rootCertificates.join("\n")),
    ...(key && { privateKey: key }),
    ...(cert && { certChain: cert }),
  };
}
