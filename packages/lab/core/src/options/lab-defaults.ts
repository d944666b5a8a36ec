import type { NetworkPlan } from "@leaderlab/cluster-core/formats";
import { defaultBitcoindPort } from "../folder/lab-info.ts";
import { defaultWebPort } from "./lab-options.ts";

/** Shorter than lnd's 90 s, so that failovers are quick. */
export const defaultTtlSeconds = 3;

/** The peers and channels of a new lab whose options name none. */
export const defaultNetwork: Pick<NetworkPlan, "peers" | "channels"> = {
  peers: ["alice"],
  channels: [{ from: "lnd", to: "alice", capacity: 10_000_000, pushed: 5_000_000 }],
};

/** The satoshis that each wallet of a new lab receives. */
export const defaultFunds = 100_000_000;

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
  /** Whether two or more nodes get a proxy. */
  readonly hasProxy: boolean;
  /** 0 stands for a free port. */
  readonly ports: typeof usualPorts;
}

/** The defaults of `up`, `up --dir` and `startLab`. */
export const labDefaults: Readonly<Record<"temporary" | "stored" | "test", LabDefaults>> = {
  temporary: {
    isStored: false,
    nodes: 3,
    hasProxy: false,
    ports: { ...usualPorts, bitcoindPort: 0 },
  },
  stored: { isStored: true, nodes: 1, hasProxy: false, ports: usualPorts },
  test: {
    isStored: true,
    nodes: 1,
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
