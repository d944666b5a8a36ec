import type { Clock } from "@leaderlab/clock";
import type { RpcClient } from "@leaderlab/rpc/client";
import type { RpcName } from "../caller.ts";
import { grpcStream, type MessageStream, type NextMessage } from "../message-stream.ts";
import type { Plain } from "../plain-message.ts";
import type { Lateness } from "./lateness.ts";
import { type Ending, requiringLeader } from "./member-clients.ts";

/** A stream's message or final status, with its arrival time on the cluster's clock. */
export type Received = NextMessage & { readonly at: number };

export interface StreamParts {
  readonly clock: Clock;
  readonly client: RpcClient;
  readonly lateness: Lateness;
}

/** A stream to one member that records what it receives. */
export class MemberStream implements Disposable {
  readonly received: Received[] = [];
  readonly #stream: MessageStream;
  readonly #lateness: Lateness;
  #wake = () => {};

  constructor(
    { clock, client, lateness }: StreamParts,
    rpc: RpcName,
    { needsLeader = false } = {},
  ) {
    this.#lateness = lateness;
    this.#stream = grpcStream(needsLeader ? requiringLeader(client) : client, { rpc });
    void this.#read(clock);
  }

  send(request: Plain): void {
    this.#stream.send(request);
  }

  /** Waits for the first matching message, which may already have arrived. */
  async until(isIt: (received: Received) => boolean): Promise<Received> {
    for (;;) {
      const found = this.received.find(isIt);
      if (found !== undefined) return found;
      if (this.#hasEnded) throw new Error(`the stream ended: ${JSON.stringify(this.received)}`);
      await new Promise<void>((resolve) => {
        const before = this.#wake;
        this.#wake = () => {
          before();
          resolve();
        };
      });
    }
  }

  /** Waits for an event with this value and returns its arrival time. */
  async untilValue(value: string): Promise<number> {
    return (await this.until((received) => eventValues(received).includes(value))).at;
  }

  /** Waits for the stream to end, and reports the result as a call that started at `since`. */
  async ending(since: number): Promise<Ending> {
    const { at, ...last } = await this.until((received) => "ended" in received);
    const refusal = "ended" in last && last.ended !== "OK" ? last.ended : undefined;
    const outcome = refusal === undefined ? { answer: {} } : { refusal };
    return { outcome, tookMs: at - since, endedAt: at, lateMs: this.#lateness.since(since) };
  }

  /** Returns the values of all events so far, in order. Deletions have no value. */
  values(): string[] {
    return this.received.flatMap(eventValues);
  }

  [Symbol.dispose](): void {
    this.#stream.leave();
  }

  get #hasEnded(): boolean {
    const last = this.received.at(-1);
    return last !== undefined && "ended" in last;
  }

  async #read(clock: Clock): Promise<void> {
    while (!this.#hasEnded) {
      this.received.push({ ...(await this.#stream.next()), at: clock.now() });
      const wake = this.#wake;
      this.#wake = () => {};
      wake();
    }
  }
}

function eventValues(received: Received): string[] {
  const events = "message" in received ? received.message["events"] : undefined;
  return ((events ?? []) as readonly Plain[]).map(({ kv }) => String((kv as Plain)["value"] ?? ""));
}
