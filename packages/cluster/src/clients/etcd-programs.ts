import type { Cluster } from "../cluster/running-cluster.ts";
import { EtcdProgram } from "./etcd-program.ts";
import type { EtcdRequest } from "./etcd-request.ts";

const defaultName = "app";

/** The programs of a scenario that use etcd, by their names. Each starts with its first request. */
export class EtcdPrograms {
  readonly #cluster: Cluster;
  readonly #running = new Map<string, EtcdProgram>();
  #calls = 0;

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
  }

  /** Sends a request, and does not wait for the answer. Throws for a member that does not exist. */
  ask(request: EtcdRequest): void {
    void this.#program(request.by ?? defaultName).ask(request);
  }

  /** Kills a program; false if none has this name. */
  kill(name: string): boolean {
    this.#running.get(name)?.kill();
    return this.#running.delete(name);
  }

  /** Freezes a program or wakes it up; false if none has this name. */
  setPaused(name: string, isPaused: boolean): boolean {
    this.#running.get(name)?.setPaused(isPaused);
    return this.#running.has(name);
  }

  /** Ends all of them. */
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
