import type { PlantedBug } from "../../../packages/etcd/member/src/testing/planted-bug.ts";
import { SimulatedCluster } from "../../../packages/etcd/member/src/testing/simulated-cluster.ts";
import { Draws } from "./draws.ts";
import { EqualStores } from "./equal-stores.ts";
import { KeyClients } from "./key-clients.ts";
import { LeaseClients } from "./lease-clients.ts";
import { memberFaults } from "./member-faults.ts";
import { RaftRules } from "./raft-rules.ts";
import { requireRule } from "./violation.ts";
import { WatchingClient } from "./watching-clients.ts";

/** What a run has exercised. */
export interface RunReport {
  readonly terms: number;
  readonly answered: number;
  readonly faults: readonly string[];
}

/** A fault and the time at which it ends. */
interface ActiveFault {
  readonly untilMs: number;
  readonly end: () => void;
}

/** How long faults are injected, and how long the cluster then gets to recover. */
const faultyMs = 25_000;
const healingMs = 12_000;

/** Limit on simultaneous faults. */
const maxFaults = 3;

/** The stores are compared at this interval, in steps. */
const comparedEvery = 8;

/**
 * Runs three or five members with clients and faults, all derived from the seed. Throws a
 * Violation.
 */
export function runMembers(seed: number, bug?: PlantedBug): Promise<RunReport> {
  return new MembersRun(seed, bug).run();
}

class MembersRun {
  readonly #cluster: SimulatedCluster;
  readonly #draws: Draws;
  readonly #rules = new RaftRules();
  readonly #stores = new EqualStores();
  readonly #keys: KeyClients;
  readonly #leases: LeaseClients;
  readonly #watching: readonly WatchingClient[];
  readonly #faults: ActiveFault[] = [];
  readonly #injected: string[] = [];
  #steps = 0;
  #isOver = false;
  #failure: unknown;

  constructor(seed: number, bug: PlantedBug | undefined) {
    const cluster = new SimulatedCluster(seed, seed % 4 === 0 ? 5 : 3, bug);
    this.#cluster = cluster;
    this.#draws = new Draws(seed);
    this.#keys = new KeyClients(cluster);
    this.#leases = new LeaseClients(cluster);
    this.#watching = [31, 32].map((client) => new WatchingClient(cluster, client));
  }

  async run(): Promise<RunReport> {
    const isOver = () => this.#isOver;
    const clients = [
      ...[1, 2, 3, 4].map((client) => this.#keys.work(client, isOver)),
      ...[21, 22].map((client) => this.#leases.work(client, isOver)),
    ];
    for (const client of clients) client.catch((error: unknown) => (this.#failure ??= error));
    const { clock } = this.#cluster;
    while (clock.now() < faultyMs) {
      this.#updateFaults();
      await this.#step(this.#draws.between(10, 200));
    }
    this.#heal();
    while (clock.now() < faultyMs + healingMs) await this.#step(200);
    await this.#checkHealed();
    return { terms: this.#rules.terms, answered: this.#keys.answered, faults: this.#injected };
  }

  async #step(ms: number): Promise<void> {
    const { clock, members } = this.#cluster;
    await clock.advance(ms);
    for (const member of members) {
      if (member.isRunning && !member.isFrozen) member.core.advance(clock.now());
    }
    this.#rules.check(this.#cluster);
    if (this.#steps++ % comparedEvery === 0) this.#stores.check(this.#cluster);
    this.#leases.check();
    for (const client of this.#watching) client.read();
    if (this.#failure !== undefined) throw this.#failure;
  }

  #updateFaults(): void {
    const nowMs = this.#cluster.clock.now();
    const due = this.#faults.filter(({ untilMs }) => untilMs <= nowMs);
    for (const fault of due) {
      fault.end();
      this.#faults.splice(this.#faults.indexOf(fault), 1);
    }
    const isFull = this.#faults.length >= maxFaults;
    if (isFull || this.#cluster.serving.length === 0 || !this.#draws.isOneIn(8)) return;
    const kind = this.#draws.pick(Object.keys(memberFaults));
    const end = memberFaults[kind]?.(this.#cluster, this.#draws);
    this.#injected.push(`${nowMs} ${kind}`);
    const untilMs = nowMs + this.#draws.between(100, 8000);
    if (end !== undefined) this.#faults.push({ untilMs, end: () => this.#end(kind, end) });
  }

  #end(kind: string, end: () => void): void {
    end();
    if (kind === "freeze") this.#leases.noteThaw();
  }

  #heal(): void {
    for (const { end } of this.#faults.splice(0)) end();
    this.#isOver = true;
  }

  /**
   * Checks that the healed cluster accepts writes, its members agree, and no watcher has missed an
   * event.
   */
  async #checkHealed(): Promise<void> {
    const { leader } = await this.#cluster.elect();
    const write = leader.process.propose((core) => core.put({ key: "end", value: "" }).revision);
    const { result } = await this.#cluster.outcome(write, 1000);
    requireRule("works again", Number(result) > 0, () => `a write after all faults: ${result}`);
    await this.#step(1000);
    const applied = this.#cluster.members.flatMap(({ id, isRunning, disk }) =>
      isRunning && leader.core.members.get(id) !== undefined ? [disk.appliedIndex] : [],
    );
    requireRule("works again", new Set(applied).size === 1, () => `applied: ${applied}`);
    this.#stores.check(this.#cluster);
    for (const client of this.#watching) client.check();
    this.#keys.check();
    requireRule("leases end", this.#leases.size === 0, () => `${this.#leases.size} are left`);
  }
}
