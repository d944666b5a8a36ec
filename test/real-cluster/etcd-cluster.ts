import { freePort } from "../harness/free-port.ts";
import { EtcdMember } from "./etcd-member.ts";
import { waitFor } from "./wait-for.ts";

/** Three real etcd members, each of which can be made to fail. */
export class EtcdCluster implements AsyncDisposable {
  readonly #members: [EtcdMember, EtcdMember, EtcdMember];

  private constructor(members: EtcdCluster["members"]) {
    this.#members = [...members];
  }

  get members(): readonly [EtcdMember, EtcdMember, EtcdMember] {
    return this.#members;
  }

  /** Starts the members, with their data in `folder`. */
  static async start(folder: string): Promise<EtcdCluster> {
    const create = async (name: string) => new EtcdMember(name, await freePort(), folder);
    const cluster = new EtcdCluster([await create("m1"), await create("m2"), await create("m3")]);
    // With the default limit, lnd cannot create a wallet in etcd.
    for (const member of cluster.members)
      await member.join(cluster.members, ["--max-txn-ops=16384"]);
    await cluster.awaitQuorum();
    return cluster;
  }

  /** Starts `added` in place of `removed`, which has been stopped. etcd must already have been told of both changes. */
  async replace(removed: EtcdMember, added: EtcdMember): Promise<void> {
    this.#members[this.#members.indexOf(removed)] = added;
    await added.join(this.#members, ["--initial-cluster-state=existing"]);
  }

  /** Runs etcdctl on a healthy member until it succeeds, and returns its output. */
  say(...args: readonly string[]): Promise<string> {
    return waitFor(`etcdctl ${args.join(" ")}`, async () => {
      const member = this.members.find(({ isHealthy }) => isHealthy);
      const run = await member?.etcdctl.run(args);
      return run?.code === 0 && run.stdout;
    });
  }

  /** Waits until each healthy member has committed a write. */
  async awaitQuorum(): Promise<void> {
    const write = ["put", "--command-timeout=1s", "any", "value"];
    for (const { name, etcdctl } of this.members.filter(({ isHealthy }) => isHealthy))
      await waitFor(`a write on ${name}`, async () => (await etcdctl.run(write)).code === 0);
  }

  /** Returns etcd's leader. */
  findLeader(): Promise<EtcdMember> {
    return waitFor("etcd's leader", async () => {
      for (const member of this.members)
        if (member.isHealthy && (await member.isLeader())) return member;
      return undefined;
    });
  }

  /** Returns the seconds that a lease has left, or undefined if it is gone. */
  async readRemaining(lease: string): Promise<number | undefined> {
    const seconds = /remaining\((\d+)s\)/.exec(await this.say("lease", "timetolive", lease))?.[1];
    return seconds === undefined ? undefined : Number(seconds);
  }

  /** Waits until a new lease of `ttl` seconds has expired, as has any older one that nobody renews. */
  async awaitExpiry(ttl: number): Promise<void> {
    const lease = (await this.say("lease", "grant", `${ttl}`)).split(" ")[1] ?? "";
    await waitFor(`${ttl} s`, async () => (await this.readRemaining(lease)) === undefined);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all(this.members.map((member) => member[Symbol.asyncDispose]()));
  }
}
