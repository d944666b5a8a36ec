import type { MemberId } from "../protocol/entry.ts";
import type { ReadIndexMessage } from "../protocol/message.ts";

/** A read that waits until a quorum has confirmed that its leader still leads. */
export interface WaitingRead {
  readonly request: ReadIndexMessage;
  /** What was committed when the read arrived. */
  readonly index: number;
  readonly confirmedBy: Set<MemberId>;
}

/** A leader's pending reads, in arrival order, keyed by their context. */
export class ReadQueue {
  readonly #waiting = new Map<unknown, WaitingRead>();
  #newest: unknown;

  /** The context of the newest read; undefined if none waits. */
  get newest(): unknown {
    return this.#waiting.size === 0 ? undefined : this.#newest;
  }

  add(request: ReadIndexMessage, index: number): void {
    if (this.#waiting.has(request.context)) return;
    this.#waiting.set(request.context, { request, index, confirmedBy: new Set() });
    this.#newest = request.context;
  }

  /** Records a heartbeat response for a read. Returns the members that have confirmed it so far. */
  confirm(context: unknown, member: MemberId): ReadonlySet<MemberId> | undefined {
    return this.#waiting.get(context)?.confirmedBy.add(member);
  }

  /** Removes a read and all earlier ones, since its confirmation covers them too. */
  takeUpTo(context: unknown): readonly WaitingRead[] {
    const done: WaitingRead[] = [];
    for (const [key, read] of this.#waiting) {
      this.#waiting.delete(key);
      done.push(read);
      if (key === context) break;
    }
    return done;
  }
}
