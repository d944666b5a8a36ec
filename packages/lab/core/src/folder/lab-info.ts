import { existsSync } from "node:fs";
import { dirname } from "node:path";
import { isLocked, realPathForWriting } from "@leaderlab/files";
import { formatCommand } from "@leaderlab/text";
import { readJsonObject } from "./lab-manifest.ts";
import { getLabPaths, LabFolderError, type LabPaths } from "./lab-paths.ts";

/** How to connect to a node. */
export interface NodeInfo {
  readonly name: string;
  /** `node` for the nodes that your app talks to, and `peer` for the other parties. */
  readonly role: "node" | "peer";
  /** The public key in hex, or null if a flag keeps the node from starting. */
  readonly pubkey: string | null;
  /** The gRPC address, as `HOST:PORT`. */
  readonly grpcHost: string;
  readonly restUrl: string;
  readonly lndDir: string;
  readonly certPath: string;
  /** The path of the admin macaroon. The other macaroons are next to it. */
  readonly macaroonPath: string;
  /** Like the fields below, it is missing in the file of an earlier release. */
  readonly logPath?: string;
  readonly alias?: string;
  /** The lnd version, such as `0.19.3`. */
  readonly version?: string;
  /** The node's own lnd flags, with passwords masked. */
  readonly flags?: readonly string[];
}

/** How to connect to the lab's simulated bitcoind. */
export interface BitcoindInfo {
  /** The URL of its JSON-RPC, without credentials. */
  readonly url: string;
  readonly user: string;
  readonly password: string;
  /** The absolute path of its cookie file, which exists while it runs. */
  readonly cookiePath?: string;
}

/** bitcoind's regtest port. */
export const defaultBitcoindPort = 18_443;

/** What `bitcoin-cli` connects with if neither a lab nor a variable says otherwise. */
export const defaultBitcoind: BitcoindInfo = {
  url: `http://127.0.0.1:${defaultBitcoindPort}`,
  user: "leaderlab",
  password: "leaderlab",
};

/** The content of `lab.json`, which docs/reference/lab.md documents. Fields are only ever added. */
export interface LabInfo {
  readonly format: typeof infoFormat;
  readonly version: 1;
  /** The process that last ran the lab. */
  readonly pid: number;
  /** Distinguishes the lab from others that use its ports later. Missing unless the user chose its folder. */
  readonly id?: string | undefined;
  readonly network: "regtest";
  /** The base URL of the control API, and of the page if there is one. */
  readonly apiUrl: string;
  /** The IP address that the nodes listen on. */
  readonly listen: string;
  /** The nodes, then the peers. */
  readonly nodes: readonly NodeInfo[];
  /** The proxy that routes to the leader, or null if there is none. */
  readonly proxy: Pick<NodeInfo, "grpcHost" | "restUrl"> | null;
  /** Empty unless the lab has two or more nodes. */
  readonly etcdEndpoints: readonly string[];
  /** Null with `--no-bitcoind`. */
  readonly bitcoind?: BitcoindInfo | null;
  /** The path of the real lnd that the nodes run. Missing if they are simulated. */
  readonly real?: string | undefined;
}

/** The `format` field, which tells a lab's `lab.json` from any other file of that name. */
export const infoFormat = "leaderlab lab";

/**
 * Reads `lab.json` of the lab in `dir`. Rejects with a LabFolderError unless that lab is running,
 * because another lab may be using its ports by now.
 */
export async function readRunningLab(dir: string): Promise<LabInfo> {
  const paths = getLabPaths(dir);
  if (!(await isLabRunning(dir))) {
    throw new LabFolderError(
      `the lab in ${paths.dir} is not running; start it with \`${formatStartCommand(dir)}\``,
    );
  }
  const info = readLabInfo(paths);
  if (info !== undefined) return info;
  throw new LabFolderError(
    `${paths.info} is missing or damaged; wait until the lab is ready, or restart it`,
  );
}

/** Whether a folder holds a lab, running or not. */
export function hasLab(dir: string): boolean {
  const paths = getLabPaths(dir);
  return hasStoredLab(paths) || (existsSync(paths.state) && hasRealLab(paths));
}

/** Whether a folder holds the data of a simulated lab. */
export const hasStoredLab = ({ manifest, database }: LabPaths) =>
  existsSync(manifest) || existsSync(database);

/** Whether a folder's last lab ran on real lnd. It has only that lab's connection details and logs. */
export const hasRealLab = (paths: LabPaths) => readLabInfo(paths)?.real !== undefined;

/** Returns the command that starts a folder's stopped lab. One on real lnd can only start afresh. */
export function formatStartCommand(dir: string): string {
  const lnd = readLabInfo(getLabPaths(dir))?.real;
  const flags = typeof lnd === "string" ? ["--fresh", "--real", dirname(lnd)] : [];
  return formatCommand(["up", "--dir", dir, ...flags]);
}

/** Whether a process holds the lab in `dir`. Rejects with a LabFolderError if there is no lab. */
export async function isLabRunning(dir: string): Promise<boolean> {
  const paths = getLabPaths(dir);
  if (hasLab(dir)) return isLocked(realPathForWriting(paths.manifest));
  throw new LabFolderError(
    `there is no lab in ${paths.dir}; create one with \`${formatCommand(["up", "--dir", dir])}\``,
  );
}

/** Reads `lab.json` as the lab's last start left it. Returns undefined if it is missing or damaged. */
export function readLabInfo(paths: LabPaths): LabInfo | undefined {
  const info = existsSync(paths.info) ? readJsonObject(paths.info) : {};
  const { format, apiUrl, nodes } = info;
  const isValid = format === infoFormat && typeof apiUrl === "string" && Array.isArray(nodes);
  return isValid ? (info as unknown as LabInfo) : undefined;
}

/** Returns the node to use by default: the first one, through the proxy if there is one. */
export function getDefaultNode({
  nodes: [first],
  proxy,
}: Pick<LabInfo, "nodes" | "proxy">): NodeInfo {
  return { ...(first as NodeInfo), ...proxy };
}
