import type { Cluster } from "../cluster/running-cluster.ts";
import { EtcdProgram } from "./etcd-program.ts";
import type { EtcdRequest } from "./etcd-request.ts";

const defaultName = "app";

/** A scenario's etcd clients, by name. Each is created on its first request. */
export class EtcdPrograms {
  readonly #cluster: Cluster;
  readonly #running = new Map<string, EtcdProgram>();
  #calls = 0;

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
  }

  /** Sends a request without waiting for the response. Throws if the member does not exist. */
  ask(request: EtcdRequest): void {
    void this.#program(request.by ?? defaultName).ask(request);
  }

  /** Kills a client. Returns false if there is none with this name. */
  kill(name: string): boolean {
    this.#running.get(name)?.kill();
    return this.#running.delete(name);
  }

  /** Pauses or resumes a client. Returns false if there is none with this name. */
  setPaused(name: string, isPaused: boolean): boolean {
    this.#running.get(name)?.setPaused(isPaused);
    return this.#running.has(name);
  }

  /** Shuts down all clients. */
  close(): void {
    for (const program of this.#running.values()) program.close();
    this.#running.clear();
  }

  #program(name: string): EtcdProgram {
    const known = this.#running.get(name);
    if (known !== undefined) return known;
    const { clock, timeline, etcd, connectEtcd: connect } = this.#cluster;
    const members = etcd.members.length === 0 ? ["etcd"] : etcd.members.map((one) => one.name);
    const nextCall = () => ++this.#calls;
    const program = new EtcdProgram({ name, clock, timeline, connect, members, nextCall });
    this.#running.set(name, program);
    return program;
  }
}
