import type { Cluster } from "../cluster/cluster-api.ts";
import { EtcdProgram } from "./etcd-program.ts";
import type { EtcdRequest } from "./etcd-request.ts";

const defaultName = "app";

/** A scenario's etcd clients, by name. Each is created on its first request. */
export class EtcdPrograms {
  /** The name of the client that each lease was granted to, including clients that were killed. */
  readonly leaseOwners = new Map<bigint, string>();
  readonly #cluster: Cluster;
  readonly #programs = new Map<string, EtcdProgram>();
  #requestCount = 0;

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
  }

  /** Sends a request without waiting for the response. Throws if the member does not exist. */
  send(request: EtcdRequest): void {
    void this.#getOrCreate(request.by ?? defaultName).send(request);
  }

  has(name: string): boolean {
    return this.#programs.has(name);
  }

  /** Kills a client. Returns false if no client has this name. */
  kill(name: string): boolean {
    this.#programs.get(name)?.kill();
    return this.#programs.delete(name);
  }

  /** Pauses or resumes a client. Returns false if no client has this name. */
  setPaused(name: string, isPaused: boolean): boolean {
    this.#programs.get(name)?.setPaused(isPaused);
    return this.#programs.has(name);
  }

  /** Shuts down all clients. */
  close(): void {
    for (const program of this.#programs.values()) program.close();
    this.#programs.clear();
  }

  #getOrCreate(name: string): EtcdProgram {
    const existing = this.#programs.get(name);
    if (existing !== undefined) return existing;
    const { clock, timeline, etcd, connectEtcd: connect } = this.#cluster;
    const members =
      etcd.members.length === 0 ? ["etcd"] : etcd.members.map((member) => member.name);
    const nextRequestId = () => ++this.#requestCount;
    const onLease = (lease: bigint) => this.leaseOwners.set(lease, name);
    const deps = { name, clock, timeline, connect, members, nextRequestId, onLease };
    const program = new EtcdProgram(deps);
    this.#programs.set(name, program);
    return program;
  }
}
