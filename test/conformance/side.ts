import { etcd } from "@leaderlab/proto";
import type { RpcClient } from "@leaderlab/rpc/client";
import { type Ask, answerOf, type Caller, grpcCaller, type Outcome, revisionOf } from "./caller.ts";
import { withOwnIdsRemoved } from "./masks.ts";
import { grpcStream } from "./message-stream.ts";
import type { Plain } from "./plain-message.ts";
import { endKey, WatchTape } from "./watch-tape.ts";

const streams = 2;

/** A gRPC client and watch streams for one of the two etcds that receive the same requests. */
export class Side implements Disposable {
  readonly #client: RpcClient;
  readonly #caller: Caller;
  readonly #tapes: readonly WatchTape[];
  #revision = 0;

  private constructor(client: RpcClient) {
    this.#client = client;
    this.#caller = grpcCaller(client);
    this.#tapes = Array.from(
      { length: streams },
      () => new WatchTape(grpcStream(client, { rpc: "Watch" })),
    );
  }

  /** Opens the streams. */
  static async open(client: RpcClient): Promise<Side> {
    const side = new Side(client);
    await side.#putEnd();
    for (const tape of side.#tapes) await tape.untilAnswered();
    return side;
  }

  /** Sends a request and returns its result without server-specific values. */
  async ask(request: Ask): Promise<Outcome> {
    const outcome = await this.#caller(request);
    return "answer" in outcome ? { answer: withOwnIdsRemoved(outcome.answer) } : outcome;
  }

  /** Sends a watch request. Resolves when its response and all historical events have arrived. */
  async watch(stream: number, request: Plain): Promise<void> {
    const tape = this.#tapes[stream];
    if (tape === undefined) throw new Error(`no stream ${stream}`);
    tape.send(request);
    const create = request["create_request"] as Plain | undefined;
    if (Number(create?.["start_revision"] ?? 0) > 0) await tape.untilWatching(this.#revision);
    else await tape.untilAnswered();
  }

  /**
   * Returns the messages received since the last call, by stream and watcher, because order is
   * guaranteed only within a watcher. Writes a sentinel key, which creates one revision.
   */
  async reported(): Promise<Readonly<Record<string, readonly Plain[]>>> {
    await this.#putEnd();
    const reported: Record<string, Plain[]> = {};
    for (const [stream, tape] of this.#tapes.entries()) {
      await tape.untilReported(this.#revision);
      for (const message of tape.take()) {
        const watcher = `stream ${stream}, watcher ${message["watch_id"] ?? 0}`;
        reported[watcher] = [...(reported[watcher] ?? []), withOwnIdsRemoved(message)];
      }
    }
    return Object.fromEntries(Object.entries(reported).toSorted());
  }

  /**
   * The revision of the last sentinel write, which is current unless there has been a later write.
   */
  get revision(): number {
    return this.#revision;
  }

  /** Returns the server's raft index. */
  async raftIndex(): Promise<string> {
    return (await this.#client.unary(etcd.maintenance.methods.Status, {})).raftIndex;
  }

  /** Calls HashKV, and returns the hash and the compacted revision, or the error. */
  async hashKv(revision: number): Promise<Outcome> {
    return this.ask({ rpc: "HashKV", request: { revision } });
  }

  [Symbol.dispose](): void {
    for (const tape of this.#tapes) tape.close();
  }

  async #putEnd(): Promise<void> {
    const end = { rpc: "Put", request: { key: endKey } } as const;
    this.#revision = revisionOf(await answerOf(this.#caller, end));
  }
}
