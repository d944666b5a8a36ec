import { type Labels, type MetricFamily, singleMetric } from "@leaderlab/golang";
import type { MethodDefinition, MethodKind } from "@leaderlab/proto";
import * as etcd from "@leaderlab/proto/etcd";
import {
  type Call,
  type CreateInterceptor,
  type Implementation,
  type Interceptor,
  type RpcError,
  type StatusCode,
  statusCodes,
} from "@leaderlab/rpc";
import { Histogram } from "./instruments.ts";

const kindNames = {
  unary: "unary",
  clientStream: "client_stream",
  serverStream: "server_stream",
  bidi: "bidi_stream",
} as const satisfies Readonly<Record<MethodKind, string>>;

/** Caps the cardinality of the client version label, whose value clients control. */
const maxClientVersions = 100;
const unknownVersion = "unknown";

/**
 * The services whose metrics etcd exports from the start. Other methods appear after their first
 * call.
 */
const preregisteredServices = [
  etcd.kv,
  etcd.watch,
  etcd.lease,
  etcd.cluster,
  etcd.maintenance,
  etcd.auth,
  etcd.health,
];

/** The counters of one method. */
interface MethodCounts {
  readonly labels: Labels;
  /** Whether to export a zero for status codes that have not occurred. */
  readonly isPreregistered: boolean;
  started: number;
  received: number;
  sent: number;
  readonly handled: Map<StatusCode, number>;
  /** The duration of calls in seconds, if enabled. */
  readonly durations: Histogram | undefined;
}

/** The default histogram buckets of Prometheus's Go client, in seconds. */
const durationBounds = [0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10];

/**
 * Counts calls, messages and bytes of gRPC; a JSON call counts as the corresponding gRPC call.
 *
 * Mirrors: go-grpc-middleware's prometheus provider as etcd uses it, and etcd's own codec.
 */
export class GrpcMetrics {
  readonly #methods = new Map<string, MethodCounts>();
  /** Call counts by client API version, for unary calls and for streams. */
  readonly #requests = { unary: new Map<string, number>(), stream: new Map<string, number>() };
  readonly #isExtensive: boolean;
  #receivedBytes = 0;
  #sentBytes = 0;

  /** If `isExtensive` is true, call durations are recorded too, as with --metrics=extensive. */
  constructor(isExtensive = false) {
    this.#isExtensive = isExtensive;
    for (const { methods } of preregisteredServices) {
      for (const method of Object.values(methods)) this.#getCounts(method, true);
    }
  }

  /** The router interceptor that counts each call. */
  readonly interceptor: CreateInterceptor = (call) => {
    const counts = this.#getCounts(call.method);
    counts.started += 1;
    this.#countRequest(call);
    return new CountedCall(call, counts);
  };

  /** Wraps the services' codecs to count the bytes sent and received. */
  withByteCounters(implementations: readonly Implementation[]): readonly Implementation[] {
    return implementations.map(({ service, endpoints }) => ({
      service,
      endpoints: endpoints.map((endpoint) => {
        return { ...endpoint, method: this.#withBytesCounted(endpoint.method) };
      }),
    }));
  }

  families(): readonly MetricFamily[] {
    const methods = [...this.#methods.values()];
    const perMethod = (name: string, help: string, count: (counts: MethodCounts) => number) =>
      ({
        type: "counter",
        name,
        help,
        samples: methods.map((counts) => ({ labels: counts.labels, value: count(counts) })),
      }) as const;
    return [
      perMethod("grpc_server_started_total", "Total RPCs started.", (counts) => counts.started),
      perMethod(
        "grpc_server_msg_received_total",
        "Total messages received.",
        (counts) => counts.received,
      ),
      perMethod("grpc_server_msg_sent_total", "Total messages sent.", (counts) => counts.sent),
      {
        type: "histogram",
        name: "grpc_server_handling_seconds",
        help: "RPC latency in seconds.",
        distributions: methods.flatMap(
          ({ durations, labels }) => durations?.distribution(labels) ?? [],
        ),
      },
      {
        type: "counter",
        name: "grpc_server_handled_total",
        help: "Total RPCs completed, by status code.",
        samples: methods.flatMap(handledSamples),
      },
      {
        type: "counter",
        name: "etcd_server_client_requests_total",
        help: "Total requests, by client API version.",
        samples: (["unary", "stream"] as const).flatMap((type) =>
          [...this.#requests[type]].map(([version, value]) => ({
            labels: { type, client_api_version: version },
            value,
          })),
        ),
      },
      singleMetric(
        "counter",
        "etcd_network_client_grpc_received_bytes_total",
        "Total bytes received from gRPC clients.",
        this.#receivedBytes,
      ),
      singleMetric(
        "counter",
        "etcd_network_client_grpc_sent_bytes_total",
        "Total bytes sent to gRPC clients.",
        this.#sentBytes,
      ),
    ];
  }

  #withBytesCounted(method: MethodDefinition): MethodDefinition {
    return {
      ...method,
      decodeRequest: (bytes) => {
        this.#receivedBytes += bytes.length;
        return method.decodeRequest(bytes);
      },
      encodeResponse: (response) => {
        const bytes = method.encodeResponse(response);
        this.#sentBytes += bytes.length;
        return bytes;
      },
    };
  }

  #getCounts({ path, kind }: Pick<MethodDefinition, "path" | "kind">, isPreregistered = false) {
    const existing = this.#methods.get(path);
    if (existing !== undefined) return existing;
    const [, service = "", name = ""] = path.split("/");
    const labels = { grpc_service: service, grpc_method: name, grpc_type: kindNames[kind] };
    const durations = this.#isExtensive ? new Histogram(durationBounds) : undefined;
    const initialCounts = { started: 0, received: 0, sent: 0, handled: new Map() };
    const counts: MethodCounts = { labels, isPreregistered, durations, ...initialCounts };
    this.#methods.set(path, counts);
    return counts;
  }

  #countRequest(call: Call): void {
    const counts = this.#requests[call.method.kind === "unary" ? "unary" : "stream"];
    const reportedVersion = call.metadata("client-api-version")[0] ?? unknownVersion;
    const version =
      counts.has(reportedVersion) || counts.size < maxClientVersions
        ? reportedVersion
        : unknownVersion;
    counts.set(version, (counts.get(version) ?? 0) + 1);
  }
}

/** Counts the messages and the final status of one call. */
class CountedCall implements Interceptor {
  readonly #call: Call;
  readonly #counts: MethodCounts;
  readonly #startedMs: number;

  constructor(call: Call, counts: MethodCounts) {
    this.#call = call;
    this.#counts = counts;
    this.#startedMs = counts.durations === undefined ? 0 : performance.now();
  }

  request(): "pass" {
    this.#counts.received += 1;
    return "pass";
  }

  response(message: unknown): "pass" {
    this.#counts.sent += 1;
    // Encode the response only to count its bytes, because etcd's gateway goes through gRPC and
    // ours does not.
    if (this.#call.transport === "json") this.#call.method.encodeResponse(message as never);
    return "pass";
  }

  end(error: RpcError | undefined): void {
    const { kind } = this.#call.method;
    const counts = this.#counts;
    // etcd counts a unary error as a sent message, and the end of a client stream as a received
    // one.
    if (kind === "unary" && error !== undefined) counts.sent += 1;
    if (kind === "bidi" || kind === "clientStream") counts.received += 1;
    const code = error?.code ?? "OK";
    counts.handled.set(code, (counts.handled.get(code) ?? 0) + 1);
    counts.durations?.observe((performance.now() - this.#startedMs) / 1000);
  }
}

function handledSamples({ labels, isPreregistered, handled }: MethodCounts) {
  const codes = isPreregistered ? (Object.keys(statusCodes) as StatusCode[]) : [...handled.keys()];
  return codes.map((code) => ({
    labels: { ...labels, grpc_code: goCodeName(code) },
    value: handled.get(code) ?? 0,
  }));
}

/** Converts a status code to Go's spelling, such as INVALID_ARGUMENT to InvalidArgument. */
function goCodeName(code: StatusCode): string {
  if (code === "OK") return code;
  if (code === "CANCELLED") return "Canceled";
  return code
    .split("_")
    .map((word) => word.charAt(0) + word.slice(1).toLowerCase())
    .join("");
}
