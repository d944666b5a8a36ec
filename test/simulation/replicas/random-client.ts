import type { MethodDefinition, MethodTypes } from "@leaderlab/proto";
import * as etcd from "@leaderlab/proto/etcd";
import type {
  Outcome,
  Replica,
  ReplicaCluster,
} from "../../../packages/etcd/server/src/testing/replica-cluster.ts";
import { Draws } from "../members/draws.ts";
import type { ReplicaChecker } from "./replica-checker.ts";

const bytes = (text: string) => Buffer.from(text);
const kv = etcd.kv.methods;
const lease = etcd.lease.methods;
const auth = etcd.auth.methods;
const maintenance = etcd.maintenance.methods;
const cluster = etcd.cluster.methods;

export interface ClientDeps {
  readonly cluster: ReplicaCluster;
  readonly checker: ReplicaChecker;
  /** Counts responses as "Method ok" or "Method: error", to show what a run has exercised. */
  readonly tally: Map<string, number>;
}

/** A client that sends random requests of every kind to random members. */
export class RandomClient {
  readonly #name: string;
  readonly #deps: ClientDeps;
  readonly #draws: Draws;
  #token: string | undefined;
  #count = 0;

  constructor(name: string, seed: number, deps: ClientDeps) {
    this.#name = name;
    this.#deps = deps;
    this.#draws = new Draws(seed);
  }

  /** Writes and reads keys and leases. */
  useKeys(): Promise<unknown> {
    return this.#draws.pick<() => Promise<unknown>>([
      () => this.#writeUniqueKey(),
      () => this.#writeUniqueKey(),
      () => this.#writeGarbage(),
      () => this.#writeGarbage(),
      () => this.#useLease(),
      () => this.#readLatestWrite(),
      () => this.#call(kv.DeleteRange, { key: this.#scratchKey() }),
      () => this.#call(kv.Range, { key: this.#scratchKey(), serializable: this.#draws.isOneIn(2) }),
    ])();
  }

  /** Runs one of an operator's tasks. */
  operate(): Promise<unknown> {
    return this.#draws.pick<() => Promise<unknown>>([
      () => this.#recoverFromNoSpace(),
      () => this.#recoverFromNoSpace(),
      () => this.#recoverFromNoSpace(),
      () => this.#toggleAuth(),
      () => this.#toggleAuth(),
      () => this.#changeUsers(),
      () => this.#downgrade(),
      () => this.#raiseAlarm(),
      () => this.#replaceMember(),
      () => this.#updateMember(),
      () => this.#call(maintenance.MoveLeader, { targetID: `${this.#pickReplica().info.id}` }),
    ])();
  }

  /** Writes a key that nothing else touches, so that the checker knows whether it must exist. */
  async #writeUniqueKey(): Promise<void> {
    const name = `unique/${this.#name}/${this.#count++}`;
    // One in ten is invalid, and another may name a lease that does not exist.
    const put = {
      key: bytes(name),
      value: bytes("x"),
      ignore_value: this.#draws.isOneIn(10),
      lease: this.#draws.isOneIn(10) ? "404" : "0",
    };
    const txn = { success: [{ request_put: put }] };
    const token = this.#draws.isOneIn(3) ? undefined : this.#token;
    const outcome = await this.#draws.pick<() => Promise<Outcome<unknown>>>([
      () => this.#call(kv.Put, put, { token }),
      () => this.#call(kv.Txn, txn, { token }),
      () => this.#call(kv.Txn, { success: [{ request_txn: txn }] }, { token }),
    ])();
    this.#deps.checker.track(name, token, outcome);
  }

  /** Reads the key of the last acknowledged write, which every kind of linearizable read must see. */
  async #readLatestWrite(): Promise<void> {
    const { checker } = this.#deps;
    const name = checker.lastAcknowledged;
    if (name === undefined) return;
    const range = { key: bytes(name) };
    const txn = { success: [{ request_range: range }] };
    const found = await this.#draws.pick([
      async () => (await this.#call(kv.Range, range)).response,
      async () => (await this.#call(kv.Txn, txn)).response?.responses[0]?.response_range,
      async () => {
        const { response } = await this.#call(kv.Txn, { success: [{ request_txn: txn }] });
        return response?.responses[0]?.response_txn?.responses[0]?.response_range;
      },
    ])();
    if (found?.kvs.length === 0) checker.reportStaleRead(name);
  }

  /** Overwrites a key with a large value, which fills the quota until the history is compacted. */
  #writeGarbage(): Promise<unknown> {
    const value = Buffer.alloc(this.#draws.between(1000, 8000));
    return this.#call(kv.Put, { key: this.#scratchKey(), value });
  }

  async #useLease(): Promise<void> {
    const { response } = await this.#call(lease.LeaseGrant, { TTL: this.#draws.between(1, 5) });
    if (response === undefined) return;
    const { ID } = response;
    await this.#call(kv.Put, { key: this.#scratchKey(), lease: ID });
    await this.#call(lease.LeaseTimeToLive, { ID, keys: true });
    this.#renewLater(BigInt(ID));
    if (this.#draws.isOneIn(2)) await this.#call(lease.LeaseRevoke, { ID });
  }

  /** Renews a lease around the time when it expires. `Replica.call` cannot open a keep-alive stream. */
  #renewLater(id: bigint): void {
    const { clock, lifecycle } = this.#pickReplica();
    clock.setTimer(this.#draws.between(1000, 6000), () => {
      void lifecycle.member?.leases.renew(id).then(
        (ttlSeconds) =>
          this.#record(ttlSeconds > 0 ? "LeaseKeepAlive ok" : "LeaseKeepAlive: expired"),
        (error: Error) => this.#record(`LeaseKeepAlive: ${error.message}`),
      );
    });
  }

  /** Follows etcd's recovery procedure, but skips the defragmentation of some members. */
  async #recoverFromNoSpace(): Promise<void> {
    const { response } = await this.#call(maintenance.Status, {});
    await this.#call(kv.Compact, { revision: response?.header?.revision ?? "1" });
    for (const replica of this.#deps.cluster.running) {
      if (!this.#draws.isOneIn(4)) await this.#call(maintenance.Defragment, {}, { replica });
    }
    const listed = await this.#call(maintenance.Alarm, { action: "GET" });
    for (const alarm of listed.response?.alarms ?? []) {
      await this.#call(maintenance.Alarm, { ...alarm, action: "DEACTIVATE" });
    }
  }

  #raiseAlarm(): Promise<unknown> {
    const alarm = this.#draws.pick(["NOSPACE", "CORRUPT"] as const);
    return this.#call(maintenance.Alarm, { action: "ACTIVATE", memberID: "1", alarm });
  }

  async #toggleAuth(): Promise<void> {
    const { response } = await this.#call(auth.AuthStatus, {});
    if (response?.enabled) {
      await this.#call(auth.AuthDisable, {});
      return;
    }
    await this.#call(auth.UserAdd, { name: "root", password: "secret" });
    await this.#call(auth.UserGrantRole, { user: "root", role: "root" });
    await this.#call(auth.AuthEnable, {});
  }

  #changeUsers(): Promise<unknown> {
    const name = this.#draws.pick(["a", "b"]);
    return this.#draws.pick<() => Promise<unknown>>([
      () => this.#call(auth.UserAdd, { name, password: name }),
      () => this.#call(auth.UserDelete, { name }),
      () => this.#call(auth.UserChangePassword, { name: "root", password: "secret" }),
      () => this.#call(auth.RoleAdd, { name }),
      () => this.#call(auth.RoleGrantPermission, { name, perm: { key: this.#scratchKey() } }),
      () => this.#call(auth.UserGrantRole, { user: name, role: name }),
    ])();
  }

  #downgrade(): Promise<unknown> {
    const action = this.#draws.pick(["ENABLE", "ENABLE", "CANCEL", "VALIDATE"] as const);
    return this.#call(maintenance.Downgrade, { action, version: "3.5" });
  }

  /** Adds a learner, promotes it, and then removes another member. */
  async #replaceMember(): Promise<void> {
    const name = `joined-${this.#name}-${this.#count++}`;
    const peerUrls = [`http://${name}:2380`];
    const added = await this.#call(cluster.MemberAdd, { peerURLs: peerUrls, isLearner: true });
    const ID = added.response?.member?.ID;
    if (ID === undefined) return;
    this.#deps.cluster.join({ id: BigInt(ID), name, peerUrls, clientUrls: [], isLearner: true });
    await this.#deps.cluster.clock.sleep(500);
    const { error } = await this.#call(cluster.MemberPromote, { ID });
    await this.#call(cluster.MemberRemove, { ID: error ? ID : `${this.#pickReplica().info.id}` });
  }

  #updateMember(): Promise<unknown> {
    const peerURLs = [`http://moved-${this.#draws.below(3)}:2380`];
    return this.#call(cluster.MemberUpdate, { ID: `${this.#pickReplica().info.id}`, peerURLs });
  }

  #record(label: string): void {
    const { tally } = this.#deps;
    tally.set(label, (tally.get(label) ?? 0) + 1);
  }

  #scratchKey(): Buffer {
    return bytes(`scratch/${this.#draws.below(4)}`);
  }

  #pickReplica(): Replica {
    const { replicas, running } = this.#deps.cluster;
    const serving = running.filter(({ isPublished }) => isPublished);
    // A call to a stopped member times out.
    return this.#draws.pick(serving.length > 0 ? serving : replicas);
  }

  /** Makes a call, and logs in afterwards if the token was missing or invalid. */
  async #call<Types extends MethodTypes>(
    method: MethodDefinition<Types>,
    request: Types["requestInput"],
    options: { readonly replica?: Replica; readonly token?: string | undefined } = {},
  ): Promise<Outcome<Types["response"]>> {
    const { replica = this.#pickReplica(), ...overrides } = options;
    const timeoutMs = this.#draws.pick([300, 1000, 1000, 8000]);
    const outcome = await replica.call(method, request, {
      token: this.#token,
      timeoutMs,
      ...overrides,
    });
    this.#record(outcome.error ? `${method.name}: ${outcome.error}` : `${method.name} ok`);
    if (/user name is empty|invalid auth token/.test(outcome.error ?? "")) {
      const login = await this.#call(auth.Authenticate, { name: "root", password: "secret" });
      this.#token = login.response?.token ?? this.#token;
    }
    return outcome;
  }
}
