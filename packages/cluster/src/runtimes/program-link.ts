/** The addresses of etcd for one program, over a link of its own, which faults can affect. */
export interface ProgramLink {
  /** `worker-1`: its link is `worker-1:etcd`. */
  readonly name: string;
  /** `127.0.0.1:PORT`, one for each member of etcd. */
  readonly endpoints: readonly string[];
  /** Returns the link's traffic counters, which show whether the program really uses it. */
  stats?(): {
    /** Bytes received in both directions, including those that a fault holds back. */
    readonly bytes: number;
    readonly acceptedConnections: number;
    readonly openConnections: number;
  };
  /** Closes these addresses, and resets the connections to them. */
  close(): Promise<void>;
}
