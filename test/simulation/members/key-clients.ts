import type { Etcd } from "@leaderlab/etcd-core";
import type { SimulatedCluster } from "../../../packages/etcd/member/src/testing/simulated-cluster.ts";
import type { SimulatedMember } from "../../../packages/etcd/member/src/testing/simulated-member.ts";
import { checkByObject, type Operation } from "../../linearizability/checker.ts";
import { type SwapOp, swapModel } from "../../linearizability/swap-model.ts";
import { awaitAnswer } from "./await-answer.ts";
import { Draws } from "./draws.ts";
import { requireRule } from "./violation.ts";

/** A key's value after an operation, and the store's revision at that point. */
interface Seen {
  readonly value: string | null;
  readonly revision: number;
}

/** An operation, plus what only a simulation can know about it. */
interface Recorded extends Operation<SwapOp, string | null> {
  /** Whether any member has applied it. Always false for a read. */
  readonly effect: { wasApplied: boolean };
}

/** Only a few keys, so that the clients contend for them. */
const keys = ["a", "b", "c"];

/** Errors that guarantee that the write was not applied. */
const definiteErrors: ReadonlySet<string> = new Set([
  "raft proposal dropped",
  "etcdserver: too many requests",
]);

/** Clients that read and write a few keys through any member, and their recorded history. */
export class KeyClients {
  readonly #cluster: SimulatedCluster;
  readonly #history: Recorded[] = [];
  /** The highest revision that each member has returned. */
  readonly #shown = new Map<bigint, number>();
  #eventCount = 0;
  /** The highest revision that any client has seen. */
  #revision = 0;

  constructor(cluster: SimulatedCluster) {
    this.#cluster = cluster;
  }

  /** The number of operations that got a response. */
  get answered(): number {
    return this.#history.filter(({ result }) => result !== undefined).length;
  }

  /** Runs one client until `isOver` returns true. */
  async work(client: number, isOver: () => boolean): Promise<void> {
    const { clock, seed } = this.#cluster;
    const draws = new Draws(seed * 100 + client);
    for (let count = 0; !isOver(); count++) {
      await clock.sleep(draws.between(1, 500));
      const { serving } = this.#cluster;
      if (serving.length === 0) continue;
      const member = draws.pick(serving);
      const timeoutMs = draws.between(1000, 9000);
      if (draws.isOneIn(6)) await this.#readSerializable(member, draws.pick(keys), timeoutMs);
      else await this.#do(client, member, this.#draw(draws, `${client}.${count}`), timeoutMs);
    }
  }

  /** Throws a Violation unless the history is linearizable. */
  check(): void {
    const history = this.#history.filter(({ result, effect }) => result || effect.wasApplied);
    const verdict = checkByObject(swapModel, history, ({ key }) => key);
    requireRule("linearizable", verdict.kind === "linearizable", () => {
      return JSON.stringify(verdict.kind === "violation" ? verdict.stuck : verdict);
    });
  }

  #draw(draws: Draws, value: string): SwapOp {
    const key = draws.pick(keys);
    const draw = draws.below(10);
    if (draw < 4) return { kind: "read", key };
    if (draw < 5) return { kind: "delete", key };
    if (draw < 8) return { kind: "write", key, value };
    const known = this.#history.findLast(({ op, result }) => op.key === key && result);
    return { kind: "swap", key, expected: known?.result?.output ?? null, value };
  }

  async #do(client: number, member: SimulatedMember, op: SwapOp, ms: number): Promise<void> {
    const called = this.#eventCount++;
    const knownRevision = this.#revision;
    const effect = { wasApplied: false };
    const write = (core: Etcd) => {
      effect.wasApplied = true;
      return apply(core, op);
    };
    const asked = member.request(async (process) => {
      if (op.kind !== "read") return process.propose(write);
      await member.confirmRead();
      return read(process.core, op.key);
    });
    const answer = await awaitAnswer(this.#cluster.clock, asked, ms);
    const returned = this.#eventCount++;
    if (answer === undefined || "error" in answer) {
      const isRefused = answer !== undefined && definiteErrors.has(answer.error.message);
      const isKept = !isRefused || !effect.wasApplied;
      requireRule("refused means not done", isKept, () => JSON.stringify(op));
      if (op.kind !== "read") this.#history.push({ client, op, called, effect });
      return;
    }
    const { value, revision } = answer.value;
    requireRule("linearizable", revision >= knownRevision, () => {
      return `${member.id} answered at ${revision}, but ${knownRevision} was known before`;
    });
    this.#revision = Math.max(this.#revision, revision);
    this.#history.push({ client, op, called, effect, result: { returned, output: value } });
  }

  /** A serializable read may be stale, but never older than an earlier one from the same member. */
  async #readSerializable(member: SimulatedMember, key: string, ms: number): Promise<void> {
    const asked = member.request(async ({ core }) => {
      const { revision } = read(core, key);
      const shown = this.#shown.get(member.id) ?? 0;
      this.#shown.set(member.id, revision);
      return { revision, shown };
    });
    const answer = await awaitAnswer(this.#cluster.clock, asked, ms);
    if (answer === undefined || "error" in answer) return;
    const { revision, shown } = answer.value;
    requireRule("members never go back", revision >= shown, () => {
      return `${member.id} showed ${revision} after ${shown}`;
    });
  }
}

function read(core: Etcd, key: string): Seen {
  const { kvs, revision } = core.range({ key, rangeEnd: "" });
  return { value: kvs[0]?.value ?? null, revision };
}

function apply(core: Etcd, op: SwapOp): Seen {
  const { key } = op;
  if (op.kind === "write") core.put({ key, value: op.value });
  if (op.kind === "delete") core.deleteRange({ key, rangeEnd: "" });
  if (op.kind === "swap") swap(core, op);
  return read(core, key);
}

function swap(core: Etcd, { key, expected, value }: Extract<SwapOp, { kind: "swap" }>): void {
  const range = { key, rangeEnd: "" };
  core.txn({
    compare: [
      expected === null
        ? { ...range, target: "version", operand: 0, result: "equal" }
        : { ...range, target: "value", operand: expected, result: "equal" },
    ],
    success: [{ kind: "put", request: { key, value } }],
    failure: [],
  });
}
