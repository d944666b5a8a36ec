/** The addresses of etcd for one program, over a link of its own, which faults can affect. */
export interface ProgramLink {
  /** `worker-1`: its link is `worker-1:etcd`. */
  readonly name: string;
  /** `127.0.0.1:PORT`, one for each member of etcd. */
  readonly endpoints: readonly string[];
  /** Closes these addresses, and resets the connections to them. */
  close(): Promise<void>;
}
