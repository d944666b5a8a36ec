import type { NetworkPlan } from "@leaderlab/cluster-core/formats";
import { defaultBitcoindPort } from "../folder/lab-info.ts";
import { defaultWebPort } from "./lab-options.ts";

/** Shorter than lnd's 90 s, so that failovers are quick. */
export const defaultTtlSeconds = 3;

/** The ports on which users look for each server. */
export const usualPorts = {
  webPort: defaultWebPort,
  rpcPort: 10_009,
  restPort: 8080,
  etcdPort: 2379,
  bitcoindPort: defaultBitcoindPort,
  proxy: { grpcPort: 11_009, restPort: 8090, adminPort: 9110 },
};

/** Everything in which the ways to start a lab differ. */
export interface LabDefaults {
  /** Whether the state is in a folder, rather than in the in-memory etcd. */
  readonly isStored: boolean;
  readonly nodes: number;
  /** The alias of the nodes, unless a flag sets one. Default: the start of their key, as in lnd. */
  readonly alias?: string;
  /** The peers and channels of a new lab whose options name none. */
  readonly network: Pick<NetworkPlan, "peers" | "channels">;
  /** The satoshis that each new wallet receives. */
  readonly funds: number;
  /** Whether a payment needs a channel even before the lab has one. */
  readonly requiresChannels: boolean;
  /** Whether two or more nodes get a proxy. */
  readonly hasProxy: boolean;
  /** Whether the start waits for a leader even if it has no network to set up. */
  readonly needsLeader: boolean;
  /** Whether bitcoind has the documented password when the user chooses its port. */
  readonly hasPublicPassword: boolean;
  /** 0 stands for a free port. */
  readonly ports: typeof usualPorts;
}

const stored: LabDefaults = {
  isStored: true,
  nodes: 1,
  network: {
    peers: ["alice"],
    channels: [{ from: "lnd", to: "alice", capacity: 10_000_000, pushed: 5_000_000 }],
  },
  funds: 100_000_000,
  requiresChannels: true,
  hasProxy: false,
  needsLeader: true,
  hasPublicPassword: false,
  ports: usualPorts,
};

/** The defaults of `up`, `up --dir` and `startLab`. */
export const labDefaults: Readonly<Record<"temporary" | "stored" | "test", LabDefaults>> = {
  temporary: {
    isStored: false,
    nodes: 3,
    network: { peers: [], channels: [] },
    funds: 0,
    requiresChannels: false,
    hasProxy: false,
    needsLeader: false,
    hasPublicPassword: true,
    ports: { ...usualPorts, bitcoindPort: 0 },
  },
  stored,
  test: {
    ...stored,
    hasProxy: true,
    ports: {
      webPort: 0,
      rpcPort: 0,
      restPort: 0,
      etcdPort: 0,
      bitcoindPort: 0,
      proxy: { grpcPort: 0, restPort: 0, adminPort: 0 },
    },
  },
};
