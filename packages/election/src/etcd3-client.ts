import { createRequire } from "node:module";
import { rootCertificates } from "node:tls";
import type { Clock } from "@leaderlab/clock";
import { checkOptions, type OptionTable } from "@leaderlab/options";
import type * as npmEtcd3 from "etcd3";
import type { DialBackoff } from "./dial-backoff.ts";
import type { EtcdClient } from "./etcd-client.ts";
import type { GrpcChannel, GrpcMetadata, GrpcService } from "./grpc-calls.ts";
import { type Connection, GrpcEtcdClient, type ServiceName } from "./grpc-etcd-client.ts";

const defaultDialTimeoutMs = 5000;

/** What lnd allows an operation of its database. */
const defaultRequestTimeoutMs = 30_000;

export interface Etcd3ClientOptions {
  /** `host:port`, `http://host:port` or `https://host:port`, at least one; calls go to one until it is UNAVAILABLE. */
  readonly endpoints: readonly string[];
  readonly clock: Clock;
  /** PEM. Makes every endpoint TLS; without `ca`, Node's certificate authorities count. */
  readonly tls?: { readonly ca?: Buffer; readonly cert?: Buffer; readonly key?: Buffer };
  readonly user?: { readonly name: string; readonly password: string };
  /** How long a call waits for a connection before it is UNAVAILABLE. Default 5000. */
  readonly dialTimeoutMs?: number;
  /** How long a request waits for its response before it is DEADLINE_EXCEEDED. Default 30000; streams have no limit. */
  readonly requestTimeoutMs?: number;
  /** Ends watches whose member has had no leader for 2 to 3 s. Mirrors: clientv3's WithRequireLeader. */
  readonly requireLeader?: boolean;
  /** Called once for each endpoint, to reconnect as late as a Go client. Default: within a second. */
  readonly createDialBackoff?: () => DialBackoff;
  /**
   * Passed to grpc-js with each client: channel options such as "grpc.keepalive_time_ms", or a `channelFactoryOverride`
   * that creates the channel itself. Only such a factory can skip the verification of a server's certificate; `tls` and
   * the scheme of an endpoint do not affect a channel that it creates.
   */
  readonly channelOptions?: object;
}

const clientOptionTable: OptionTable<Etcd3ClientOptions> = {
  endpoints: true,
  clock: true,
  tls: { ca: true, cert: true, key: true },
  user: { name: true, password: true },
  dialTimeoutMs: true,
  requestTimeoutMs: true,
  requireLeader: true,
  createDialBackoff: true,
  channelOptions: true,
};

/** The port over real gRPC. */
export interface Etcd3Client extends EtcdClient {
  /** Logs in, so that a wrong password shows before the first call; has no effect without a user. */
  authenticate(signal?: AbortSignal): Promise<void>;
  /** Ends every call and stream (CANCELLED) and closes the connections. Calls made afterwards reject the same way. */
  close(): void;
}

/**
 * A client over npm etcd3, which is loaded when the first connection is made. It connects at the first call. It has one
 * connection per endpoint, never repeats a call, and rejects with etcd's own codes and texts. A token that etcd no
 * longer accepts is renewed once. grpc-js never gives up a connection that it is still making: with a peer that drops
 * all packets, calls fail after the dial timeout, but the socket stays, even after `close`, until the peer or the
 * system's TCP ends it.
 *
 * Deviates: npm etcd3's own calls are not used, only its services and its choice of channels. They repeat requests,
 * open circuit breakers, log in over an extra connection that is never closed, cannot be cancelled, and drop gRPC's
 * code from errors.
 */
export function createEtcd3Client(options: Etcd3ClientOptions): Etcd3Client {
  checkOptions("createEtcd3Client", options, clientOptionTable);
  return new GrpcEtcdClient({
    ...options,
    connections: options.endpoints.map((endpoint) => new Etcd3Connection(endpoint, options)),
    dialTimeoutMs: options.dialTimeoutMs ?? defaultDialTimeoutMs,
    requestTimeoutMs: options.requestTimeoutMs ?? defaultRequestTimeoutMs,
  });
}

/** One endpoint of npm etcd3, with all its services on one channel. */
class Etcd3Connection implements Connection {
  readonly backoff: DialBackoff | undefined;
  readonly #endpoint: string;
  readonly #options: Etcd3ClientOptions;
  #client: PooledClient | undefined;
  #channel: GrpcChannel | undefined;

  constructor(endpoint: string, options: Etcd3ClientOptions) {
    this.backoff = options.createDialBackoff?.();
    this.#endpoint = endpoint;
    this.#options = options;
    // An invalid key or certificate is refused here, not by the first call.
    if (options.tls !== undefined) this.#client = this.#createClient();
  }

  async service(name: ServiceName): Promise<{ service: GrpcService; metadata: GrpcMetadata }> {
    this.#client ??= this.#createClient();
    return await this.#client.withConnection(name, ({ client, metadata }) => {
      const channel = client.getChannel();
      this.#channel = channel;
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
    // The channel first: npm etcd3 would wait a second for one that is connecting before it closes it.
    this.#channel?.close();
    this.#client?.close();
  }

  #createClient(): PooledClient {
    const { tls, channelOptions } = this.#options;
    const channel = () => this.#channel;
    Etcd3 ??= loadEtcd3();
    return new Etcd3({
      hosts: this.#endpoint,
      faultHandling: { host: () => noPolicy, global: noPolicy },
      ...(tls && { credentials: credentialsOf(tls) }),
      grpcOptions: {
        // Our own loops decide when to try again: a call without a connection fails at once.
        "grpc.enable_retries": 0,
        "grpc.initial_reconnect_backoff_ms": 100,
        // grpc-js waits in real time, which must not add to a backoff on our own clock.
        "grpc.max_reconnect_backoff_ms": this.backoff === undefined ? 1000 : 200,
        // Each client has its own sockets, and they close with its channel.
        "grpc.use_local_subchannel_pool": 1,
        "grpc.max_receive_message_length": -1,
        "grpc.max_send_message_length": -1,
        ...channelOptions,
        // Called for each service's client: the first one creates the channel, the others reuse it.
        get channelOverride() {
          return channel();
        },
      },
    });
  }
}

/** npm etcd3's client, and access to its connections, which are protected members. */
type PooledClient = InstanceType<ReturnType<typeof loadEtcd3>>;

let Etcd3: ReturnType<typeof loadEtcd3> | undefined;

/** Loading it with grpc-js takes about 100 ms of processor time. */
function loadEtcd3() {
  const etcd3 = createRequire(import.meta.url)("etcd3") as typeof npmEtcd3;
  return class extends etcd3.Etcd3 {
    get withConnection() {
      return this.pool.withConnection.bind(this.pool);
    }
  };
}

type FaultHandling = NonNullable<npmEtcd3.IOptions["faultHandling"]>;
type Policy = NonNullable<FaultHandling["global"]>;

const noEvent = () => ({ dispose() {} });
const noSignal = new AbortController().signal;

/** Never repeats calls and never opens a circuit, unlike npm etcd3's defaults. */
const noPolicy = {
  onSuccess: noEvent,
  onFailure: noEvent,
  execute: async (call) => await call({ signal: noSignal }),
} as Partial<Policy> as Policy;

function credentialsOf(tls: NonNullable<Etcd3ClientOptions["tls"]>) {
  const { ca, cert, key } = tls;
  return {
    rootCertificate: ca ?? Buffer.from(rootCertificates.join("\n")),
    ...(key && { privateKey: key }),
    ...(cert && { certChain: cert }),
  };
}
