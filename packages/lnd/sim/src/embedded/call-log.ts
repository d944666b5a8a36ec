import type { Clock } from "@leaderlab/clock";
import { findMethod, findOlderVersion, methodNotice, setupCallKey } from "@leaderlab/lnd-lightning";
import type { LndRelease } from "@leaderlab/lnd-node";
import type { MethodDefinition } from "@leaderlab/proto";
import type { CreateInterceptor } from "@leaderlab/rpc";
import { abridgeMessage, hideSecrets } from "./abridge-message.ts";
import { dropRepeats, readPaymentFailure } from "./call-failures.ts";
import {
  type CallPosition,
  describeCall,
  type LabCall,
  type LoggedCall,
  type LoggedMessage,
} from "./logged-call.ts";

/** A call that has ended, without its messages. */
export interface EndedCall
  extends Pick<LabCall, "method" | "transport" | "status" | "error" | "durationMs" | "notice"> {
  /** If the node's lnd version has removed the method: the newest version that still has it. */
  readonly olderVersion: string | undefined;
}

/** The calls that a node remembered at one moment. */
export interface CallLogSnapshot {
  /** Oldest first. */
  readonly calls: readonly LoggedCall[];
  /** How many calls it had forgotten. */
  readonly droppedCalls: number;
}

/** How many calls a node remembers. */
export const maxLoggedCalls = 1000;
/** How many messages of streams it remembers, besides each one's first request and latest response. */
export const maxStreamMessages = 5000;
/** How many older calls it remembers at least, because they failed. */
const minOlderFailures = 100;
const maxNameLength = 200;
const maxErrorLength = 2000;

/** These are shared by all nodes in the process, so that their calls can be merged in order. */
let lastId = 0;
let lastOrder = 0;

/** Returns the `order` of the latest start, message or end of any call. */
export const getLastCallOrder = () => lastOrder;

/** Options of a `CallLog`. */
export interface CallLogOptions {
  readonly node: string;
  readonly clock: Pick<Clock, "unixNow">;
  readonly getRelease: () => LndRelease;
  /** Returns the `seq` of the timeline's latest event. */
  readonly getLastSeq?: () => number;
  readonly onCall?: ((call: EndedCall) => void) | undefined;
}

/**
 * The latest calls that clients made to a node, for people to read. Unlike the request history, it
 * includes calls to methods that the node does not have, and is cheap to poll.
 */
export class CallLog {
  readonly #options: CallLogOptions;
  readonly #entries = new Set<LoggedCall>();
  /** The failed calls that were evicted from `#entries`. */
  #olderFailures: LoggedCall[] = [];
  /** The stream of each message that is kept, oldest message first. */
  readonly #messageOwners: LoggedCall[] = [];
  /** The descriptions of the calls that have ended. */
  readonly #descriptions = new WeakMap<LoggedCall, LabCall>();
  #callCount = 0;

  constructor(options: CallLogOptions) {
    this.#options = options;
  }

  /** The calls, oldest first. */
  get calls(): readonly LabCall[] {
    const nowUnixMs = this.#options.clock.unixNow();
    return this.#list().map((entry) => {
      const call = this.#descriptions.get(entry) ?? describeCall(entry, nowUnixMs);
      if (entry.end !== undefined) this.#descriptions.set(entry, call);
      return call;
    });
  }

  /** Copies the calls without converting their messages. The copy does not keep the node in memory. */
  snapshot(): CallLogSnapshot {
    const calls = this.#list().map((entry) => ({ ...entry, messages: entry.messages?.slice() }));
    return { calls, droppedCalls: this.#callCount - calls.length };
  }

  readonly interceptor: CreateInterceptor = (call) => {
    if (call.metadata(setupCallKey).length > 0) return undefined;
    const entry = this.#add(call.method, "", call.transport === "json" ? "rest" : "grpc");
    return {
      request: (message) => {
        const logged = this.#addMessage(entry, "request", message as object);
        entry.request ??= logged;
        return "pass";
      },
      response: (message) => {
        entry.response = this.#addMessage(entry, "response", message as object);
        entry.responses += 1;
        const failure = readPaymentFailure(entry.method, message as object);
        if (failure !== undefined) entry.failure = hideSecrets(failure).slice(0, maxErrorLength);
        return "pass";
      },
      end: (error) => this.#end(entry, error?.code ?? "OK", error?.message),
    };
  };

  /** Records a call to a method or route that the node does not serve. */
  onUnknown(kind: "method" | "route" | "field", name: string): void {
    if (kind === "field") return;
    const entry = this.#add(findMethod(name), name, kind === "route" ? "rest" : "grpc");
    this.#end(
      entry,
      kind === "route" ? "NOT_FOUND" : "UNIMPLEMENTED",
      `the node has no such ${kind}`,
    );
  }

  #list(): LoggedCall[] {
    return [...this.#olderFailures, ...this.#entries].sort((a, b) => a.id - b.id);
  }

  #nextPosition(): CallPosition {
    const { clock, getLastSeq } = this.#options;
    return { unixMs: clock.unixNow(), order: ++lastOrder, afterSeq: getLastSeq?.() ?? 0 };
  }

  #add(definition: MethodDefinition | undefined, name: string, transport: LabCall["transport"]) {
    const entry: LoggedCall = {
      id: ++lastId,
      node: this.#options.node,
      start: this.#nextPosition(),
      method:
        definition?.path.replace(/^.*\.(\w+)\//, "$1.") ??
        hideSecrets(name).slice(0, maxNameLength),
      transport,
      status: "OPEN",
      error: null,
      responses: 0,
      messages: definition === undefined || definition.kind === "unary" ? undefined : [],
      droppedMessages: 0,
      notice: (definition && methodNotice(definition, this.#options.getRelease())) ?? null,
      definition,
    };
    this.#callCount += 1;
    this.#entries.add(entry);
    if (this.#entries.size > maxLoggedCalls) this.#evictOne();
    return entry;
  }

  #addMessage(entry: LoggedCall, direction: LoggedMessage["direction"], original: object) {
    const { message, isTruncated } = abridgeMessage(original, entry.definition?.path ?? "");
    const { unixMs, order, afterSeq } = this.#nextPosition();
    const logged: LoggedMessage = { direction, message, isTruncated, unixMs, order, afterSeq };
    if (entry.messages === undefined) return logged;
    entry.messages.push(logged);
    if (this.#messageOwners.push(entry) > maxStreamMessages) {
      const owner = this.#messageOwners.shift() as LoggedCall;
      owner.messages?.shift();
      owner.droppedMessages += 1;
      this.#descriptions.delete(owner);
    }
    return logged;
  }

  /** Evicts the oldest finished call, so that long-lived subscriptions stay visible. */
  #evictOne(): void {
    let oldest: LoggedCall | undefined;
    for (const entry of this.#entries) {
      oldest ??= entry;
      if (entry.end === undefined) continue;
      oldest = entry;
      break;
    }
    if (oldest === undefined) return;
    this.#entries.delete(oldest);
    if (oldest.failure === undefined) return;
    if (this.#olderFailures.push(oldest) === 2 * minOlderFailures) {
      this.#olderFailures = dropRepeats(this.#olderFailures, minOlderFailures);
    }
  }

  #end(entry: LoggedCall, status: string, error: string | undefined): void {
    entry.status = status;
    if (status !== "OK" && status !== "CANCELLED") entry.failure = status;
    entry.error = error === undefined ? null : hideSecrets(error).slice(0, maxErrorLength);
    const { getRelease, onCall } = this.#options;
    entry.end = this.#nextPosition();
    const { method, transport, notice, definition } = entry;
    const isRemoved = definition !== undefined && notice?.kind === "removed";
    onCall?.({
      method,
      transport,
      status,
      notice,
      error: entry.error,
      durationMs: Math.round(entry.end.unixMs - entry.start.unixMs),
      olderVersion: isRemoved ? findOlderVersion(definition, getRelease()) : undefined,
    });
  }
}
