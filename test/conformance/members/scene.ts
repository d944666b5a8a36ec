import assert from "node:assert/strict";
import type { Clock } from "@leaderlab/clock";
import type { Ask } from "../caller.ts";
import type { Plain, PlainValue } from "../plain-message.ts";
import { status } from "./calls.ts";
import { checkTime, type Expected, type Span, tickMs } from "./expected.ts";
import { Lateness } from "./lateness.ts";
import { type CallOptions, type Ending, MemberClients } from "./member-clients.ts";
import type { Member, MemberCluster } from "./member-cluster.ts";
import { getUrl, type HttpEnding } from "./member-http.ts";
import { MemberStream } from "./member-stream.ts";

/** A named assertion about the cluster. */
export interface Fact {
  readonly sentence: string;
  /** Rejects if the assertion fails. */
  readonly check: Promise<unknown>;
}

/** The members, grouped by their current raft role. */
export interface Roles {
  readonly leader: Member;
  readonly followers: readonly [Member, Member];
}

/** The polling interval. */
const pollMs = 50;
/** The timeout for a Status request. */
const statusLimitMs = 1000;
/** The timeout for waiting on a condition. */
const longestWaitMs = 20_000;

/** The context of an incident: a three-member cluster, with helpers for requests and assertions. */
export class Scene implements Disposable {
  readonly cluster: MemberCluster;
  readonly clock: Clock;
  /** The assertions registered so far. */
  readonly facts: Fact[] = [];
  readonly #streams: MemberStream[] = [];
  readonly #lateness: Lateness;
  readonly #clients: MemberClients;

  constructor(cluster: MemberCluster) {
    this.cluster = cluster;
    this.clock = cluster.clock;
    this.#lateness = new Lateness(cluster.clock);
    this.#clients = new MemberClients(cluster.clock, this.#lateness);
  }

  /** Registers an assertion about the result of a pending call. */
  fact(sentence: string, call: Promise<Ending>, expected: Expected): void {
    this.check(sentence, call.then(expected));
  }

  /** Registers an arbitrary assertion. */
  check(sentence: string, check: Promise<unknown>): void {
    check.catch(() => {}); // The failure is reported when the facts are awaited.
    this.facts.push({ sentence, check });
  }

  ask(member: Member, ask: Ask, options?: CallOptions): Promise<Ending> {
    return this.#clients.ask(member, ask, options);
  }

  /** Registers an assertion about the time between `startedAt` and `endedAt`. */
  took(sentence: string, startedAt: number, endedAt: number, span: Span): void {
    this.check(sentence, (async () => this.checkSpan(startedAt, endedAt, span))());
  }

  /**
   * Throws if the time between two events is outside the span. A stall delays the moment at which
   * either is noticed, so it widens the span at both ends.
   */
  checkSpan(startedAt: number, endedAt: number, [from, to]: Span): void {
    const lateMs = this.#lateness.since(startedAt - tickMs);
    checkTime(endedAt - startedAt, [from - lateMs, to], lateMs);
  }

  /** Sends a GET request to the member's client port. */
  get(member: Member, path: string): Promise<HttpEnding> {
    return getUrl(this.clock, this.#lateness, member.endpoint + path);
  }

  /** Sends a GET request to the member's metrics port. */
  getMetrics(member: Member, path: string): Promise<HttpEnding> {
    return getUrl(this.clock, this.#lateness, member.metricsUrl + path);
  }

  /** Returns the response to a call that must succeed. */
  async answerOf(member: Member, ask: Ask, options?: CallOptions): Promise<Plain> {
    const { outcome } = await this.ask(member, ask, options);
    if ("answer" in outcome) return outcome.answer;
    throw new Error(`${member.name} refused ${ask.rpc}: ${JSON.stringify(outcome.refusal)}`);
  }

  /** Opens a stream that is closed when the scene is disposed of. */
  stream(member: Member, rpc: "Watch" | "LeaseKeepAlive", options?: CallOptions): MemberStream {
    const client = this.#clients.of(member);
    const parts = { clock: this.clock, client, lateness: this.#lateness };
    const stream = new MemberStream(parts, rpc, options);
    this.#streams.push(stream);
    return stream;
  }

  /** Watches all keys on a member. Resolves once the watcher is created. */
  async watch(member: Member, options?: CallOptions): Promise<MemberStream> {
    const stream = this.stream(member, "Watch", options);
    stream.send({ create_request: { key: "\0", range_end: "\0" } });
    await stream.until((received) => "message" in received);
    return stream;
  }

  /** Returns the member's Status response, or undefined if it does not respond. */
  async status(member: Member): Promise<Plain | undefined> {
    const { outcome } = await this.ask(member, status, { limitMs: statusLimitMs });
    return "answer" in outcome ? outcome.answer : undefined;
  }

  /** Polls until `isSo` returns true, and returns the elapsed time. */
  async until(what: string, isSo: () => Promise<boolean>): Promise<number> {
    const startedAt = this.clock.now();
    for (;;) {
      const isIt = await isSo();
      const tookMs = this.clock.now() - startedAt;
      if (isIt) return tookMs;
      if (tookMs > longestWaitMs) assert.fail(`after ${longestWaitMs} ms still not: ${what}`);
      await this.clock.sleep(pollMs);
    }
  }

  /** Waits until the given members (by default all) agree on a leader that is one of them. */
  async roles(among = this.cluster.members): Promise<Roles> {
    let leader: Member | undefined;
    await this.until("one leader", async () => {
      const said = await Promise.all(among.map((member) => this.status(member)));
      const ids = said.map((status) => status?.["leader"]);
      leader = among[said.findIndex((status) => idOf(status) === ids[0])];
      return leader !== undefined && ids[0] !== undefined && new Set(ids).size === 1;
    });
    assert.ok(leader);
    const followers = this.cluster.members.filter((member) => member !== leader);
    return { leader, followers: followers as [Member, Member] & Member[] };
  }

  /** Waits until a member has no leader. */
  untilLeaderless(member: Member): Promise<number> {
    return this.until(`${member.name} has no leader`, async () => {
      const status = await this.status(member);
      return status !== undefined && status["leader"] === undefined;
    });
  }

  async kill(member: Member): Promise<void> {
    await member.kill();
    this.#clients.forget(member);
  }

  /** Partitions a member from all others. */
  isolate(member: Member): void {
    for (const other of this.#others(member))
      this.cluster.link(member.number, other.number).partition();
  }

  /** Heals all links. */
  heal(): void {
    for (const one of this.cluster.members) {
      for (const other of this.#others(one)) this.cluster.link(one.number, other.number).heal();
    }
  }

  [Symbol.dispose](): void {
    for (const stream of this.#streams) stream[Symbol.dispose]();
    this.#clients[Symbol.dispose]();
    this.#lateness[Symbol.dispose]();
  }

  #others(member: Member): readonly Member[] {
    return this.cluster.members.filter((other) => other !== member);
  }
}

/** Returns the member ID in a response's header. */
export const idOf = (answer: Plain | undefined): PlainValue =>
  (answer?.["header"] as Plain | undefined)?.["member_id"] ?? 0;
