import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { TestProcess } from "./child-process.ts";
import { freePort } from "./free-port.ts";
import { leaderlab } from "./leaderlab.ts";
import type { LndPeer } from "./lnd-peer.ts";

/** A `leaderlab lnd` in its own process, on free ports. */
export interface LndCommand extends LndPeer, AsyncDisposable {
  readonly process: TestProcess;
  /** The node's `--lnddir`. */
  readonly lndDir: string;
  /** The admin macaroon in hexadecimal. Available once the wallet exists. */
  readonly macaroon: string;
}

/** Options for `startLndCommand`. */
export interface LndCommandOptions {
  /** Kills the process on abort. */
  readonly signal?: AbortSignal;
  /** The node's `--lnddir`, for example from an earlier run. Defaults to a new directory. */
  readonly lndDir?: string;
  /** The node's ports, for example from an earlier run. Defaults to free ports. */
  readonly peer?: LndPeer;
  /** The process name to use in error messages. */
  readonly name?: string;
  /** Omits the default `--bitcoin.*` flags, as the commands in lnd's guide do. */
  readonly isBare?: boolean;
}

/** Matches the line that a node logs once all its ports are listening. */
export const portsOpen = /gRPC proxy started/;

/** Returns the flags to store a node's state in etcd and campaign under the election prefix `e`. */
export function contending(address: string): readonly string[] {
  return [...onEtcd(address), "--db.etcd.disabletls", ...election];
}

/** Returns the flags to store a node's state in etcd. */
export const onEtcd = (address: string) => ["--db.backend=etcd", `--db.etcd.host=${address}`];

/** Skips the seconds that a node in a cluster spends deriving its keys. */
const instantKeys = "--sim.kdf-time=0s";

/** The flags that enable leader election. */
export const election = ["--cluster.enable-leader-election", "--cluster.etcd-election-prefix=e"];

/** Picks free REST and gRPC ports. */
export const newPeer = async (): Promise<LndPeer> => ({
  restPort: await freePort(),
  rpcPort: await freePort(),
});

/**
 * Starts a regtest node with extra flags. `folder` is its working directory and holds its files.
 */
export async function startLndCommand(
  folder: string,
  flags: readonly string[],
  options: LndCommandOptions = {},
): Promise<LndCommand> {
  const { restPort, rpcPort } = options.peer ?? (await newPeer());
  const { lndDir = join(folder, `lnd-${restPort}`), name, signal, isBare = false } = options;
  const process = leaderlab(
    [
      "lnd",
      ...(isBare ? [] : ["--bitcoin.regtest", "--bitcoin.node=nochainbackend"]),
      `--lnddir=${lndDir}`,
      `--restlisten=127.0.0.1:${restPort}`,
      `--rpclisten=127.0.0.1:${rpcPort}`,
      ...(flags.some((flag) => /^--sim\.(kdf-time|strict)/.test(flag)) ? [] : [instantKeys]),
      ...flags,
    ],
    {
      cwd: folder,
      ...(signal !== undefined && { signal }),
      ...(name !== undefined && { name }),
    },
  );
  return {
    restPort,
    rpcPort,
    lndDir,
    process,
    get macaroon() {
      const path = join(lndDir, "data/chain/bitcoin/regtest/admin.macaroon");
      return readFileSync(path).toString("hex");
    },
    [Symbol.asyncDispose]: () => process[Symbol.asyncDispose](),
  };
}
