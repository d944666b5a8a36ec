import assert from "node:assert/strict";
import { test } from "node:test";
import { createVirtualClock } from "@leaderlab/clock";
import * as fc from "fast-check";
import { FakeElection, FakeNode, fakeStateSource } from "../testing/fake-cluster.ts";
import { LeaderTracker } from "./leader-tracker.ts";

const second = 1000;
const names = ["lnd-1", "lnd-2", "lnd-3"] as const;
const verbs = ["elect", "restart", "hang", "resume", "cut", "fix", "etcdAway", "etcdBack"] as const;

type Step = { readonly verb: (typeof verbs)[number]; readonly node: 0 | 1 | 2 };

const step = fc.record({
  verb: fc.constantFrom(...verbs),
  node: fc.constantFrom(0, 1, 2),
}) as fc.Arbitrary<Step>;

/** A cluster in which elections follow each other, and an old leader keeps serving until it is restarted. */
class World {
  readonly clock = createVirtualClock();
  readonly nodes = names.map((name) => new FakeNode(name, this.clock));
  readonly etcd = new FakeElection();
  readonly tracker: LeaderTracker;
  readonly #looksIntoEtcd: boolean;
  #elections = 0;
  /** By node: the number of the election in which it won. */
  readonly servesBy = new Map<FakeNode, number>();
  /**
   * By node: the last election that it may have won, as far as its states tell. One that comes back into reach and
   * serves may be the old process, or one that was elected meanwhile.
   */
  readonly #mayServeBy = new Map<FakeNode, number>();
  #key: string | undefined;
  /** The newest election that the proxy can have seen. */
  visible = 0;

  constructor(looksIntoEtcd: boolean) {
    this.#looksIntoEtcd = looksIntoEtcd;
    this.tracker = new LeaderTracker({
      backends: this.nodes.map(({ backend }) => backend),
      source: fakeStateSource(this.nodes),
      clock: this.clock,
      ...(looksIntoEtcd && {
        election: { client: this.etcd.client, prefix: this.etcd.prefix },
      }),
    });
  }

  /** The newest election that a node may have won, for an observer of states alone. */
  mayServeBy(node: FakeNode): number {
    return this.#mayServeBy.get(node) ?? this.servesBy.get(node) ?? 0;
  }

  async take({ verb, node: index }: Step): Promise<void> {
    const node = this.nodes[index];
    if (node === undefined) return;
    if (verb === "elect") await this.#elect(node);
    else if (verb === "restart") {
      node.restart();
      this.servesBy.delete(node);
      this.#mayServeBy.delete(node);
    } else if (verb === "etcdAway") this.etcd.goDown();
    else if (verb === "etcdBack") this.etcd.isDown = false;
    else node[verb]();
    if (verb === "fix" && this.servesBy.has(node)) this.#mayServeBy.set(node, this.#elections);
    await this.clock.advance(10 * second);
  }

  async #elect(node: FakeNode): Promise<void> {
    if (this.servesBy.has(node)) return;
    this.#elections += 1;
    const former = this.#key;
    this.#key = this.etcd.join(node.backend.name);
    if (former !== undefined) this.etcd.leave(former);
    if (this.#looksIntoEtcd && !this.etcd.isDown) this.visible = this.#elections;
    node.setState("LOCKED", "UNLOCKED", "RPC_ACTIVE");
    await this.clock.advance(second);
    node.setState("SERVER_ACTIVE");
    this.servesBy.set(node, this.#elections);
    if (node.isReachable) this.visible = this.#elections;
  }
}

for (const looksIntoEtcd of [false, true]) {
  const how = looksIntoEtcd ? "with a look into etcd" : "by states alone";
  test(`a node does not lead once its successor's election is visible, ${how}`, async () => {
    await fc.assert(
      fc.property(fc.array(step, { maxLength: 30 }), async (steps) => {
        const world = new World(looksIntoEtcd);
        const { tracker, nodes } = world;
        tracker.start();
        await world.clock.advance(5 * second);
        for (const each of steps) {
          await world.take(each);
          const leader = nodes.find(({ backend }) => backend === tracker.leader);
          if (leader === undefined) continue;
          assert.ok(leader.isReachable, "who leads answers");
          assert.equal(leader.state, "SERVER_ACTIVE");
          const by = looksIntoEtcd ? (world.servesBy.get(leader) ?? 0) : world.mayServeBy(leader);
          assert.ok(by >= world.visible, `election ${by} leads, ${world.visible} was visible`);
        }
        const newest = Math.max(0, ...world.servesBy.values());
        const [last] = [...world.servesBy].find(([, by]) => by === newest) ?? [];
        const isSeen = newest === world.visible && last?.isReachable === true;
        if (isSeen && !looksIntoEtcd) {
          const leader = nodes.find(({ backend }) => backend === tracker.leader);
          assert.ok(leader !== undefined && world.mayServeBy(leader) >= newest, "the newest leads");
        }
        await tracker.stop();
      }),
      { numRuns: 150 },
    );
  });
}
