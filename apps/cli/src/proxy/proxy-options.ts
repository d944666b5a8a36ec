import {
  type Backend,
  parseAddress,
  type SocketAddress,
  type TrafficContract,
} from "@leaderlab/leader-proxy";
import { contractFlag } from "../check/file-flags.ts";
import type { CommandLine } from "../command-line/command-line.ts";
import { parseEtcdEndpoint, parseEtcdUser } from "../command-line/etcd-endpoint.ts";
import {
  anyText,
  type FlagValues,
  flag,
  integerBetween,
  repeatedFlag,
  toggle,
} from "../command-line/flag.ts";
import { UsageError } from "../command-line/usage-error.ts";
import { readFile } from "../files/read-file.ts";

/** The options of `leaderlab proxy`. */
export interface ProxyOptions {
  readonly backends: readonly Backend[];
  /** Undefined: this port is not opened. */
  readonly grpc: SocketAddress | undefined;
  readonly rest: SocketAddress | undefined;
  readonly admin: SocketAddress | undefined;
  readonly contract: TrafficContract;
  /** PEM; undefined: the backends' certificates are not verified. */
  readonly ca: Buffer | undefined;
  /** Undefined: states alone decide. */
  readonly etcd: ProxyEtcd | undefined;
  readonly checkIntervalMs: number;
  readonly checkTimeoutMs: number;
  readonly maxConnections: number;
  readonly isJson: boolean;
}

/** How to reach the election in etcd. */
export interface ProxyEtcd {
  /** `host:port` of each member. */
  readonly endpoints: readonly string[];
  readonly tls:
    | {
        readonly ca?: Buffer;
        readonly cert?: Buffer;
        readonly key?: Buffer;
        readonly insecureSkipVerify: boolean;
      }
    | undefined;
  readonly user: { readonly name: string; readonly password: string } | undefined;
  /** Namespace and election prefix concatenated, as lnd does it. */
  readonly prefix: string;
}

const maxBackends = 100;
const maxPemBytes = 1024 * 1024;
const checkMs = integerBetween(10, 600_000);

const flags = {
  backend: repeatedFlag({
    placeholder: "[NAME=]HOST:PORT[,HOST:PORT]",
    help: "A node: its gRPC address and, after a comma, its REST address. Repeat it for each node. NAME (default: the gRPC address) must be the node's --cluster.id if --etcd is given.",
    read: anyText,
  }),
  grpc: flag({
    placeholder: "ADDR",
    help: "Where gRPC clients connect.",
    initial: "127.0.0.1:11009",
    read: listenAddress,
  }),
  rest: flag({
    placeholder: "ADDR",
    help: "Where REST clients connect. Default: 127.0.0.1:8090 if the backends have REST.",
    read: anyText,
  }),
  admin: flag({
    placeholder: "ADDR",
    help: "Serves /leader, /ready, /live, /metrics and grpc.health.v1, without TLS. ADDR is HOST:PORT, only PORT for 127.0.0.1, or off. Port 0 picks a free one.",
    initial: "127.0.0.1:9110",
    read: listenAddress,
  }),
  contract: contractFlag,
  "backend-ca": flag({
    placeholder: "FILE",
    help: "Verify the nodes' certificates against this file: all their tls.cert, one after the other. Default: any certificate is accepted, since they are self-signed.",
    read: readPem,
  }),
  etcd: repeatedFlag({
    placeholder: "URL",
    help: "Watch the election itself, so that a node which lost it is disconnected at once; repeat it for several members. Without etcd, the traffic goes to the node that became ready last, if two serve.",
    read: anyText,
  }),
  "etcd-prefix": flag({
    placeholder: "P",
    help: "lnd's --cluster.etcd-election-prefix. Default: /leader/, as in lnd.",
    read: anyText,
  }),
  "etcd-namespace": flag({
    placeholder: "N",
    help: "lnd's --db.etcd.namespace. Default: none.",
    read: anyText,
  }),
  "etcd-user": flag({
    placeholder: "NAME:PASSWORD",
    help: "The user to log in with.",
    read: anyText,
  }),
  "etcd-ca": flag({
    placeholder: "FILE",
    help: "The CA certificate of an https etcd.",
    read: readPem,
  }),
  "etcd-cert": flag({ placeholder: "FILE", help: "The client certificate.", read: readPem }),
  "etcd-key": flag({ placeholder: "FILE", help: "Its key.", read: readPem }),
  "etcd-insecure-skip-verify": toggle("Accept any certificate of an https etcd."),
  "check-interval": flag({
    placeholder: "MS",
    help: "How often a node must answer. A hanging node is detected within this interval plus the timeout.",
    initial: "1000",
    read: checkMs,
  }),
  "check-timeout": flag({
    placeholder: "MS",
    help: "How long an answer may take.",
    initial: "2000",
    read: checkMs,
  }),
  "max-connections": flag({
    placeholder: "N",
    help: "The maximum number of clients of each port.",
    initial: "1000",
    read: integerBetween(1, 100_000),
  }),
  json: toggle("Print each line as a JSON object."),
};

/** The command line of `leaderlab proxy`. */
export const proxyLine: CommandLine<typeof flags, ProxyOptions> = {
  name: "proxy",
  forms: ["--backend [NAME=]GRPC[,REST] ... [flags]"],
  about:
    "A proxy in front of an lnd cluster: each client is connected to the leader, TLS included. When another node leads, connections to the old one are cut at once; while no node leads, clients are refused at once.",
  flags,
  examples: ["--backend 127.0.0.1:10009,127.0.0.1:8080 --backend 127.0.0.1:10010,127.0.0.1:8081"],
  notes: "Exit code 0: it was asked to stop; 1: a port is not available; 2: bad input.",
  read(values) {
    const backends = backendsOf(values.backend);
    const rest = listenAddress(restListen(values.rest, backends), "rest");
    if (values.grpc === undefined && rest === undefined) {
      throw new UsageError("--grpc and --rest are both off: no client could connect");
    }
    return {
      backends,
      grpc: values.grpc,
      rest,
      admin: values.admin,
      contract: values.contract,
      ca: values["backend-ca"],
      etcd: etcdOf(values),
      checkIntervalMs: values["check-interval"],
      checkTimeoutMs: values["check-timeout"],
      maxConnections: values["max-connections"],
      isJson: values.json,
    };
  },
};

type Values = FlagValues<typeof flags>;

function backendsOf(texts: readonly string[]): readonly Backend[] {
  if (texts.length === 0) {
    throw new UsageError(
      "at least one node is required, such as --backend lnd-1=127.0.0.1:10009,127.0.0.1:8080 --backend lnd-2=…",
    );
  }
  if (texts.length > maxBackends) {
    throw new UsageError(`--backend can be given ${maxBackends} times at most`);
  }
  const backends = texts.map(backendOf);
  for (const [index, { name, grpcAddress }] of backends.entries()) {
    const before = backends.slice(0, index);
    if (before.some((other) => other.name === name)) {
      throw new UsageError(`two backends are called "${name}"; names must be unique`);
    }
    if (before.some((other) => other.grpcAddress === grpcAddress)) {
      throw new UsageError(`two backends are at ${grpcAddress}; name each node once`);
    }
  }
  return backends;
}

function backendOf(text: string): Backend {
  const equals = text.indexOf("=");
  const [grpcAddress = "", restAddress, ...more] = text.slice(equals + 1).split(",");
  const name = equals < 0 ? grpcAddress : text.slice(0, equals);
  for (const address of restAddress === undefined ? [grpcAddress] : [grpcAddress, restAddress]) {
    const parsed = parseAddress(address);
    if (parsed === undefined || parsed.port === 0 || more.length > 0 || name === "") {
      throw new UsageError(
        `--backend takes [NAME=]HOST:PORT[,HOST:PORT], such as lnd-1=127.0.0.1:10009,127.0.0.1:8080, not "${text}"`,
      );
    }
  }
  return { name, grpcAddress, restAddress };
}

function restListen(given: string | undefined, backends: readonly Backend[]): string {
  const without = backends.find(({ restAddress }) => restAddress === undefined);
  if (given !== undefined && given !== "off" && without !== undefined) {
    throw new UsageError(
      `--rest needs the REST address of every backend; ${without.name} has none: add it after a comma`,
    );
  }
  return given ?? (without === undefined ? "127.0.0.1:8090" : "off");
}

function listenAddress(text: string, name: string): SocketAddress | undefined {
  if (text === "off") return undefined;
  const address = parseAddress(/^:?\d+$/.test(text) ? `127.0.0.1:${text.replace(":", "")}` : text);
  if (address !== undefined) return address;
  throw new UsageError(`--${name} takes HOST:PORT, PORT or off, not "${text}"`);
}

function etcdOf(values: Values): ProxyEtcd | undefined {
  const named = Object.entries(values).filter(
    ([name, value]) => name.startsWith("etcd-") && value !== undefined && value !== false,
  );
  if (values.etcd.length === 0) {
    const [stray] = named;
    if (stray !== undefined) throw new UsageError(`--${stray[0]} requires --etcd`);
    return undefined;
  }
  if (values.backend.some((text) => !text.includes("="))) {
    throw new UsageError(
      "with --etcd every backend needs a name, its --cluster.id: --backend NAME=HOST:PORT",
    );
  }
  const endpoints = values.etcd.flatMap((text) => text.split(",")).map(parseEtcdEndpoint);
  const isTls = endpoints.some((endpoint) => endpoint.isTls);
  if (isTls && !endpoints.every((endpoint) => endpoint.isTls)) {
    throw new UsageError("--etcd takes members that are all https, or all http");
  }
  return {
    endpoints: endpoints.map(({ address }) => address),
    tls: isTls ? etcdTls(values) : undefined,
    user: parseEtcdUser(values["etcd-user"]),
    prefix: `${values["etcd-namespace"] ?? ""}${values["etcd-prefix"] ?? "/leader/"}`,
  };
}

function etcdTls(values: Values): NonNullable<ProxyEtcd["tls"]> {
  const { "etcd-ca": ca, "etcd-cert": cert, "etcd-key": key } = values;
  if ((cert === undefined) !== (key === undefined)) {
    throw new UsageError("--etcd-cert and --etcd-key must be given together");
  }
  return {
    insecureSkipVerify: values["etcd-insecure-skip-verify"],
    ...(ca && { ca }),
    ...(cert && { cert }),
    ...(key && { key }),
  };
}

function readPem(path: string, name: string): Buffer {
  let content: Buffer;
  try {
    content = readFile(path, maxPemBytes);
  } catch (error) {
    throw new UsageError(`--${name}: ${error instanceof Error ? error.message : String(error)}`);
  }
  if (content.includes("-----BEGIN ")) return content;
  throw new UsageError(`--${name} takes a PEM file; ${path} is not one`);
}
