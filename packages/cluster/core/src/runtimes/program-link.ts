import type { Direction, RpcFault, Toxic, Undo } from "@leaderlab/cluster-faults";

/** Dedicated etcd endpoints for one external program, so that faults can target it alone. */
export interface ProgramLink {
  /** The program's name. A program named `worker-1` has the link `worker-1:etcd`. */
  readonly name: string;
  /** One `127.0.0.1:PORT` address per etcd member. */
  readonly endpoints: readonly string[];
  /** Returns the link's traffic counters, which show whether the program really uses it. */
  stats(): {
    /** Bytes received in both directions, including those that a fault holds back. */
    readonly bytes: number;
    readonly acceptedConnections: number;
    readonly openConnections: number;
  };
  /** Applies a custom toxic. Unlike a fault, it does not appear on the timeline. */
  addToxic(toxic: Toxic, direction: Direction | "both"): Undo;
  /** Returns true if a client that the server sees at this `host:port` is connected through the link. */
  hasPeer(peer: string): boolean;
  /** Makes the built-in etcd reject or delay this program's requests. It does not appear on the timeline. */
  addRpcFault(fault: RpcFault): Promise<Undo>;
  /** Closes the endpoints and resets their connections. */
  close(): Promise<void>;
}
