import type { MemberId } from "../protocol/entry.ts";

/**
 * How a leader sends entries to a member:
 * - `probe`: one message per heartbeat, until it finds where the logs match
 * - `replicate`: pipelined, up to a limit of messages in flight
 * - `snapshot`: nothing, until the member has installed a snapshot
 */
export type ProgressState = "probe" | "replicate" | "snapshot";

/** What a leader knows about one member's log. */
export class ReplicationProgress {
  readonly id: MemberId;
  isLearner: boolean;
  state: ProgressState = "probe";
  /** The highest index known to match the leader's log. */
  match: number;
  /** The next entry to send. */
  next: number;
  /** Whether the member has responded since the last quorum check. */
  recentlyActive = false;
  /** Whether appends are paused until the next heartbeat response. */
  isPaused = false;
  /** The index of the snapshot that was sent; 0 if there is none, or if it failed. */
  pendingSnapshot = 0;
  /** The highest commit index sent to the member. */
  #sentCommit = 0;
  /** The last index of each append in flight. */
  #inflight: number[] = [];
  readonly #maxInflight: number;

  constructor(id: MemberId, options: { isLearner: boolean; next: number; maxInflight: number }) {
    this.id = id;
    this.isLearner = options.isLearner;
    this.match = 0;
    this.next = options.next;
    this.#maxInflight = options.maxInflight;
  }

  /** The number of appends in flight. */
  get inflight(): number {
    return this.#inflight.length;
  }

  get isFull(): boolean {
    return this.inflight >= this.#maxInflight;
  }

  get canSend(): boolean {
    return this.state !== "snapshot" && !this.isPaused;
  }

  /** Resets the progress at the start of a term. */
  reset(lastIndex: number, match: number): void {
    this.#enter("probe");
    this.match = match;
    this.next = lastIndex + 1;
    this.recentlyActive = false;
    this.#sentCommit = 0;
  }

  probe(): void {
    const afterSnapshot = this.state === "snapshot" ? this.pendingSnapshot + 1 : 0;
    this.#enter("probe");
    this.next = Math.max(this.match + 1, afterSnapshot);
    this.#forgetSentCommit();
  }

  replicate(): void {
    this.#enter("replicate");
    this.next = this.match + 1;
  }

  awaitSnapshot(index: number): void {
    this.#enter("snapshot");
    this.pendingSnapshot = index;
    this.next = index + 1;
    this.#sentCommit = index;
  }

  /** Records that an append with this many entries was sent. */
  sentEntries(count: number): void {
    if (this.state === "probe") {
      if (count > 0) this.isPaused = true;
      return;
    }
    if (count > 0) {
      this.next += count;
      this.#inflight.push(this.next - 1);
    }
    this.isPaused = this.isFull;
  }

  sentCommit(commit: number): void {
    this.#sentCommit = commit;
  }

  /** Returns true if sending this commit index would let the member commit more entries. */
  lacksCommit(commit: number): boolean {
    return commit > this.#sentCommit && this.#sentCommit < this.next - 1;
  }

  /** Records that the log matches up to `index`. Returns false if that was already known. */
  matched(index: number): boolean {
    if (index <= this.match) return false;
    this.match = index;
    this.next = Math.max(this.next, index + 1);
    this.isPaused = false;
    return true;
  }

  /** Frees the in-flight slots of the appends up to `index`. */
  freeInflight(index: number): void {
    const waiting = this.#inflight.findIndex((last) => last > index);
    this.#inflight.splice(0, waiting < 0 ? this.#inflight.length : waiting);
  }

  /**
   * Records that the log differs at `index` and may match up to `hint`. Returns false if the
   * rejection is stale.
   */
  rejected(index: number, hint: number): boolean {
    if (this.state === "replicate") {
      if (index <= this.match) return false;
      this.next = this.match + 1;
    } else {
      if (index !== this.next - 1) return false;
      this.next = Math.max(Math.min(index, hint + 1), this.match + 1);
      this.isPaused = false;
    }
    this.#forgetSentCommit();
    return true;
  }

  #forgetSentCommit(): void {
    this.#sentCommit = Math.min(this.#sentCommit, this.next - 1);
  }

  #enter(state: ProgressState): void {
    this.state = state;
    this.isPaused = false;
    this.pendingSnapshot = 0;
    this.#inflight = [];
  }
}
