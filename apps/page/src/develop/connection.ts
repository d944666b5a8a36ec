import { roleNames } from "@leaderlab/cluster-core/state";
import { formatEnvLine, program, quoteForShell } from "@leaderlab/text";
import { clusterName, displayName } from "../view/money-view.ts";

/** Turns a lab's connection details into what an app needs: variables, hosts and lndconnect URIs. */

/** The response of `GET /api/connections`. */
export interface Connections {
  /** The lab's folder, or null if the lab does not persist. */
  readonly dir: string | null;
  readonly listen: string;
  /** The names and addresses in the nodes' certificates, besides loopback. */
  readonly hosts: readonly string[];
  /** The block height, or null if the lab has no chain. */
  readonly height: number | null;
  readonly nodes: readonly NodeConnection[];
  /** The variables of the lab's `.env`. */
  readonly env: Readonly<Record<string, string>>;
  /** The folder that has the lab's lncli, or null if the lab could not write one. */
  readonly binPath: string | null;
}

export type MacaroonScope = "admin" | "invoice" | "readonly";

/** How to connect to one node, peer or proxy. */
export interface NodeConnection {
  /** Whether its chain backend is stopped. */
  readonly lacksBitcoind?: boolean;
  /** Whether its Postgres is down or cut off. */
  readonly lacksPostgres?: boolean;
  /** Whether a partition keeps clients from this address. */
  readonly isCutOff?: boolean;
  readonly name: string;
  readonly kind: "node" | "peer" | "proxy";
  readonly isLeader?: boolean;
  /** One of `roleNames`, or how it ended. A peer has none. */
  readonly role?: string;
  readonly state: string | null;
  readonly isPaused: boolean;
  readonly version: string;
  readonly network: string;
  readonly grpcHost: string;
  readonly restAddress: string;
  readonly restUrl: string;
  readonly tlsCertPath: string;
  /** The certificate in PEM format, or null if it does not exist yet. */
  readonly cert: string | null;
  readonly macaroons: Readonly<
    Record<MacaroonScope, { readonly path: string; readonly hex: string | null }>
  >;
}

/** Where the user's app runs. */
export type AppLocation = "local" | "docker" | "phone";

/** The host at which an app reaches the nodes. */
export interface AppHost {
  /** The name or address, or undefined for the one that each node reports. */
  readonly host: string | undefined;
  /** The command that makes the lab reachable, if it is not. */
  readonly listenCommand: string | undefined;
}

const wildcards = ["0.0.0.0", "::"];
/** The Android emulator's name for its host, which a real phone cannot use. */
const emulatorHost = "10.0.2.2";

/** Chooses the host for an app in `location`. */
export function chooseHost({ dir, listen, hosts }: Connections, location: AppLocation): AppHost {
  if (location === "local") return { host: undefined, listenCommand: undefined };
  const isLoopback = listen.startsWith("127.") || listen === "::1";
  if (!isLoopback && !wildcards.includes(listen)) return { host: listen, listenCommand: undefined };
  const lanAddress = hosts.find((host) => /^[\d.]+$/.test(host) && host !== emulatorHost);
  const command = `${program} up${dir === null ? "" : ` --dir ${quoteForShell(dir)}`} --listen 0.0.0.0`;
  return {
    host: location === "docker" ? "host.docker.internal" : lanAddress,
    listenCommand: isLoopback ? command : undefined,
  };
}

/** Names a way to reach a node. A cluster of several processes is `lnd`, whichever is meant. */
export function describeConnection(
  { name, kind }: NodeConnection,
  all: readonly NodeConnection[],
): string {
  if (kind === "peer") return name;
  const owner = displayName(clusterName, { nodes: all.filter((each) => each.kind === "node") });
  if (kind === "proxy") return `${owner} (proxy)`;
  return owner === name ? name : `${owner} (${name})`;
}

/** Warns that the address of one of a cluster's nodes does not follow the leader. */
export function describePinning(node: NodeConnection, all: readonly NodeConnection[]): string {
  if (node.kind !== "node" || all.filter(({ kind }) => kind === "node").length < 2) return "";
  const hasProxy = all.some(({ kind }) => kind === "proxy");
  const advice = hasProxy ? "choose “lnd (proxy)”" : "start the lab with --proxy";
  return `Reaches ${node.name} only. To follow the leader, ${advice}.`;
}

/** Whether a process answers calls. */
export function isServing({ state, isPaused }: NodeConnection): boolean {
  return state === "SERVER_ACTIVE" && !isPaused;
}

/** The roles in the few letters that the graph has room for. Any other is `starting`. */
const shortRoles: Readonly<Record<string, string>> = {
  [roleNames.leads]: "leader",
  [roleNames.serves]: "serving",
  [roleNames.failing]: "failing",
  [roleNames.servesFailing]: "failing",
  [roleNames.noEtcd]: "no etcd",
  [roleNames.noQuorum]: "no etcd",
  [roleNames.keyless]: "no key",
  [roleNames.waits]: "standby",
  [roleNames.stranded]: "no key",
  [roleNames.frozen]: "frozen",
  [roleNames.locked]: "locked",
  [roleNames.stopping]: "stopping",
  [roleNames.stoppingKeyless]: "stopping",
};

/** Describes one process of a cluster in a word or two, such as `standby`. */
export function describeInstance({ state, role = "" }: NodeConnection): string {
  return state === null ? "down" : (shortRoles[role] ?? "starting");
}

/** Says how to get a lab back. `dir` is undefined if the lab has never responded. */
export function describeRestart(dir: string | null | undefined): {
  readonly advice: string;
  readonly command: string;
} {
  const command = `${program} up --dir ${quoteForShell(dir ?? ".lab")}`;
  if (dir !== null) return { advice: "Start it again with", command };
  return {
    advice: "It ran without --dir, so nothing was saved. To keep the next lab, start it with",
    command,
  };
}

/** Replaces the host in `HOST:PORT`. */
export function withHost(address: string, host: string | undefined): string {
  if (host === undefined) return address;
  return `${host.includes(":") ? `[${host}]` : host}:${address.split(":").at(-1)}`;
}

/** The choices that make a `.env` differ from the lab's own. */
export interface EnvOptions {
  readonly node: NodeConnection;
  readonly pubkey: string;
  readonly scope: MacaroonScope;
  readonly host: string | undefined;
}

/** Returns the lines of the lab's `.env`, with the chosen node, macaroon and host. */
export function formatEnv(env: Connections["env"], options: EnvOptions): string {
  const { node, pubkey, scope, host } = options;
  const [cert, macaroon] = [textToHex(node.cert ?? ""), node.macaroons[scope].hex ?? ""];
  // Dotenv libraries would read the `\n` of a Windows path as a line break.
  const toPortable = (path: string) => (path.startsWith("/") ? path : path.replaceAll("\\", "/"));
  const variables = {
    ...env,
    LND_GRPC_HOST: withHost(node.grpcHost, host),
    LND_REST_URL: node.restUrl.replace(node.restAddress, withHost(node.restAddress, host)),
    LND_CERT_PATH: toPortable(node.tlsCertPath),
    LND_MACAROON_PATH: toPortable(node.macaroons[scope].path),
    LND_NETWORK: node.network,
    LND_PUBKEY: pubkey,
    LND_CERT_HEX: cert,
    LND_CERT_BASE64: hexToBase64(cert),
    LND_MACAROON_HEX: macaroon,
    LND_MACAROON_BASE64: hexToBase64(macaroon),
    ...(host !== undefined &&
      env["BITCOIND_RPC_PORT"] && {
        BITCOIND_RPC_URL: `http://${withHost(env["BITCOIND_RPC_PORT"], host)}`,
        BITCOIND_RPC_HOST: host,
      }),
  };
  return Object.entries(variables)
    .map(([name, value]) => `${formatEnvLine(name, value)}\n`)
    .join("");
}

/** Encodes ASCII text in hex. */
export function textToHex(text: string): string {
  return Array.from(text, (char) => char.charCodeAt(0).toString(16).padStart(2, "0")).join("");
}

export function hexToBase64(hex: string): string {
  return btoa(hex.replaceAll(/../g, (byte) => String.fromCharCode(Number.parseInt(byte, 16))));
}

/** Returns an lndconnect URI, which has the certificate (DER) and the macaroon in base64url. */
export function lndconnectUri(address: string, certPem: string, macaroonHex: string): string {
  const toUrl = (base64: string) =>
    base64.replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "");
  const cert = certPem.replaceAll(/-----[^-]+-----|\s/g, "");
  return `lndconnect://${address}?cert=${toUrl(cert)}&macaroon=${toUrl(hexToBase64(macaroonHex))}`;
}
