import type { CopyEvent } from "../model/copy-event.ts";
import { watchTraffic } from "./fault-context.ts";
import type { Copy, Harness } from "./harness.ts";

/** How long a copy may take to use its link again. One that is blocked in a watch may send nothing. */
export const joinTimeoutMs = 4000;

/** After these events, a copy may have to join the election again. */
const disruptions: readonly CopyEvent["kind"][] = ["started", "woken", "connected"];

/** Estimates from the copies' events and traffic which of them campaign, and for how long they have. */
export class CandidateTracker {
  readonly #harness: Harness;
  readonly #rejoins = new Map<string, { readonly deadlineMs: number; hasSent(): boolean }>();
  readonly #waitingSinceMs = new Map<string, number>();

  constructor(harness: Harness) {
    this.#harness = harness;
    harness.record.onEvent((event) => this.#update(event));
  }

  /** Whether each copy is running, and has used its link since it was last disrupted or has had the time to. */
  get haveAllJoined(): boolean {
    const { copies, record } = this.#harness;
    return copies.every(({ name, isRunning }) => {
      const rejoin = this.#rejoins.get(name);
      return (
        isRunning && (rejoin === undefined || rejoin.hasSent() || record.nowMs >= rejoin.deadlineMs)
      );
    });
  }

  /** Returns the running standbys, starting with the one that has waited the longest, as in an election's queue. */
  listStandbys(leader: Copy): readonly Copy[] {
    const sinceMs = ({ name }: Copy) => this.#waitingSinceMs.get(name) ?? 0;
    return this.#harness.copies
      .filter((copy) => copy !== leader && copy.isRunning)
      .toSorted((a, b) => sinceMs(a) - sinceMs(b));
  }

  #update({ kind, copy: name, atMs }: CopyEvent): void {
    const copy = this.#harness.copies.find((candidate) => candidate.name === name);
    if (copy === undefined) return;
    const isDisruption = disruptions.includes(kind);
    if (isDisruption)
      this.#rejoins.set(name, { deadlineMs: atMs + joinTimeoutMs, hasSent: watchTraffic([copy]) });
    if (isDisruption || kind === "rests" || kind === "seen") this.#waitingSinceMs.set(name, atMs);
  }
}
