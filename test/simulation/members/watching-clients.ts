import type { WatchEvent, WatchStream } from "@leaderlab/etcd-core";
import { RecordingOutbox } from "../../../packages/etcd/core/src/testing/recording-outbox.ts";
import type { SimulatedCluster } from "../../../packages/etcd/member/src/testing/simulated-cluster.ts";
import type { SimulatedMember } from "../../../packages/etcd/member/src/testing/simulated-member.ts";
import { Draws } from "./draws.ts";
import { requireRule } from "./violation.ts";

const everything = { key: "\0", rangeEnd: "\0" };

/** A client that watches all keys and moves between members. */
export class WatchingClient {
  readonly #cluster: SimulatedCluster;
  readonly #draws: Draws;
  readonly #events: string[] = [];
  #revision = 1;
  #open:
    | { member: SimulatedMember; stream: WatchStream; outbox: RecordingOutbox; process: object }
    | undefined;

  constructor(cluster: SimulatedCluster, client: number) {
    this.#cluster = cluster;
    this.#draws = new Draws(cluster.seed * 100 + client);
  }

  /** Reads the pending events, and sometimes reconnects to another member. Throws a Violation. */
  read(): void {
    const open = this.#open;
    if (open !== undefined) this.#take(open.outbox);
    const hasEnded =
      open !== undefined && (!open.member.isRunning || open.member.process !== open.process);
    if (open !== undefined && !hasEnded && !open.member.isFrozen) {
      if (this.#draws.isOneIn(100)) {
        open.stream.close();
        this.#open = undefined;
      } else open.stream.resume();
    } else if (hasEnded) this.#open = undefined;
    if (this.#open === undefined) this.#connect();
  }

  /** Throws a Violation unless the client has received every event. */
  check(): void {
    this.read();
    const { outbox, stream } = this.#watch(this.#cluster.leaders[0] as SimulatedMember, 1);
    stream.close();
    const truth = outbox.responses.flatMap(({ events }) => events.map(formatEvent));
    const at = truth.findIndex((event, index) => event !== this.#events[index]);
    const isSame = at < 0 && truth.length === this.#events.length;
    requireRule("watches are complete", isSame, () => {
      return `${this.#events[at] ?? `nothing after ${this.#events.length}`} instead of ${truth[at]}`;
    });
  }

  #take(outbox: RecordingOutbox): void {
    for (const { events, canceled } of outbox.take()) {
      requireRule("watches are complete", canceled !== true, () => "a watcher was canceled");
      const first = events[0]?.kv.modRevision ?? Infinity;
      requireRule("watches are complete", first > this.#revision, () => {
        return `revision ${first} came after ${this.#revision}`;
      });
      for (const event of events) {
        this.#revision = event.kv.modRevision;
        this.#events.push(formatEvent(event));
      }
    }
  }

  #connect(): void {
    const members = this.#cluster.members.filter(
      ({ isRunning, isFrozen }) => isRunning && !isFrozen,
    );
    if (members.length === 0) return;
    const member = this.#draws.pick(members);
    this.#open = {
      member,
      process: member.process,
      ...this.#watch(member, this.#revision + 1, this.#draws.between(1, 10)),
    };
  }

  #watch({ core }: SimulatedMember, startRevision: number, capacity = Infinity) {
    const outbox = new RecordingOutbox(capacity);
    const stream = core.openWatchStream(outbox);
    stream.create({ ...everything, startRevision });
    return { outbox, stream };
  }
}

function formatEvent({ type, kv }: WatchEvent): string {
  return `${kv.modRevision} ${type} ${kv.key} ${kv.value}`;
}
