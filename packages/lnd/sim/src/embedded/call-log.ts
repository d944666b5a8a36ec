import type { Clock } from "@leaderlab/clock";
import {
  findMethod,
  findOlderVersion,
  type MethodNotice,
  methodNotice,
  setupCallKey,
} from "@leaderlab/lnd-lightning";
import type { LndRelease } from "@leaderlab/lnd-node";
import type { MethodDefinition } from "@leaderlab/proto";
import { type CreateInterceptor, writeProtoJson } from "@leaderlab/rpc";
import {
  type AbridgedMessage,
  abridgeMessage,
  hideSecrets,
  labelHiddenBytes,
} from "./abridge-message.ts";
import { dropRepeats, readPaymentFailure } from "./call-failures.ts";

/** An RPC call that a node received, as plain JSON. It never contains macaroons, seeds or passwords. */
export interface LabCall {
  /** Increases from call to call, across all nodes. */
  readonly id: number;
  readonly node: string;
  /** When the call started, in Unix milliseconds on the lab's clock. */
  readonly unixMs: number;
  /** How long the call took, or has been open so far. */
  readonly durationMs: number;
  /** The service and method, such as `Lightning.AddInvoice`, or the path if lnd has no such method. */
  readonly method: string;
  readonly transport: "grpc" | "rest";
  /** `OK`, a gRPC error code such as `NOT_FOUND`, or `OPEN` until the call ends. */
  readonly status: string;
  readonly error: string | null;
  /**
   * Set if the call or its payment failed. It is the gRPC error code, or what lnd says about the
   * payment, such as `FAILURE_REASON_NO_ROUTE`. A client that closes a stream is not a failure.
   */
  readonly failure?: string;
  /** The first request, with bytes in hex as lncli prints them. */
  readonly request: object | null;
  /** The latest response. */
  readonly response: object | null;
  /** The number of responses so far. Only a stream has more than one. */
  readonly responses: number;
  /** Whether a long list or value in the request or the response was cut short. */
  readonly isTruncated: boolean;
  /** Set if an lnd version has deprecated or removed the method. */
  readonly notice: MethodNotice | null;
}

/** A call that has ended, without its messages. */
export interface EndedCall
  extends Pick<LabCall, "method" | "transport" | "status" | "error" | "durationMs" | "notice"> {
  /** If the node's lnd version has removed the method: the newest version that still has it. */
  readonly olderVersion: string | undefined;
}

/** How many calls a node remembers. */
export const maxLoggedCalls = 1000;
/** How many older calls it remembers at least, because they failed. */
const minOlderFailures = 100;
const maxNameLength = 200;
const maxErrorLength = 2000;

interface Entry extends Pick<LabCall, "id" | "unixMs" | "method" | "transport" | "notice"> {
  readonly definition: MethodDefinition | undefined;
  status: string;
  error: string | null;
  failure?: string;
  endUnixMs?: number;
  request?: AbridgedMessage;
  response?: AbridgedMessage;
  responses: number;
  /** Cached once the call has ended. */
  description?: LabCall;
}

/** Shared by all nodes in the process, so that their calls can be merged in order. */
let lastId = 0;

/** Options of a `CallLog`. */
export interface CallLogOptions {
  readonly node: string;
  readonly clock: Pick<Clock, "unixNow">;
  readonly getRelease: () => LndRelease;
  readonly onCall?: ((call: EndedCall) => void) | undefined;
}

/**
 * The latest calls that clients made to a node, for people to read. Unlike the request history, it
 * includes calls to methods that the node does not have, and is cheap to poll.
 */
export class CallLog {
  readonly #options: CallLogOptions;
  readonly #entries = new Set<Entry>();
  /** The failed calls that were evicted from `#entries`. */
  #olderFailures: Entry[] = [];

  constructor(options: CallLogOptions) {
    this.#options = options;
  }

  /** The calls, oldest first. Their messages are converted to JSON when they are first read. */
  get calls(): readonly LabCall[] {
    const entries = [...this.#olderFailures, ...this.#entries].sort((a, b) => a.id - b.id);
    return entries.map((entry) => {
      const call = entry.description ?? this.#describe(entry);
      if (entry.endUnixMs !== undefined) entry.description = call;
      return call;
    });
  }

  readonly interceptor: CreateInterceptor = (call) => {
    if (call.metadata(setupCallKey).length > 0) return undefined;
    const entry = this.#add(call.method, "", call.transport === "json" ? "rest" : "grpc");
    return {
      request(message) {
        entry.request ??= abridgeMessage(message as object, call.method.path);
        return "pass";
      },
      response(message) {
        entry.response = abridgeMessage(message as object, call.method.path);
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

  #describe(entry: Entry): LabCall {
    const { node, clock } = this.#options;
    const { definition, endUnixMs = clock.unixNow(), request, response, ...fields } = entry;
    return {
      ...fields,
      node,
      unixMs: Math.round(entry.unixMs),
      durationMs: Math.round(endUnixMs - entry.unixMs),
      isTruncated: request?.isTruncated === true || response?.isTruncated === true,
      get request() {
        return toJson(request, definition, "request");
      },
      get response() {
        return toJson(response, definition, "response");
      },
    };
  }

  #add(definition: MethodDefinition | undefined, name: string, transport: Entry["transport"]) {
    const entry: Entry = {
      id: ++lastId,
      unixMs: this.#options.clock.unixNow(),
      method:
        definition?.path.replace(/^.*\.(\w+)\//, "$1.") ??
        hideSecrets(name).slice(0, maxNameLength),
      transport,
      status: "OPEN",
      error: null,
      responses: 0,
      notice: (definition && methodNotice(definition, this.#options.getRelease())) ?? null,
      definition,
    };
    this.#entries.add(entry);
    if (this.#entries.size > maxLoggedCalls) this.#evictOne();
    return entry;
  }

  /** Evicts the oldest finished call, so that long-lived subscriptions stay visible. */
  #evictOne(): void {
    let oldest: Entry | undefined;
    for (const entry of this.#entries) {
      oldest ??= entry;
      if (entry.endUnixMs === undefined) continue;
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

  #end(entry: Entry, status: string, error: string | undefined): void {
    entry.status = status;
    if (status !== "OK" && status !== "CANCELLED") entry.failure = status;
    entry.error = error === undefined ? null : hideSecrets(error).slice(0, maxErrorLength);
    const { clock, getRelease, onCall } = this.#options;
    entry.endUnixMs = clock.unixNow();
    const { method, transport, notice, definition } = entry;
    const isRemoved = definition !== undefined && notice?.kind === "removed";
    onCall?.({
      method,
      transport,
      status,
      notice,
      error: entry.error,
      durationMs: Math.round(entry.endUnixMs - entry.unixMs),
      olderVersion: isRemoved ? findOlderVersion(definition, getRelease()) : undefined,
    });
  }
}

const jsonCache = new WeakMap<AbridgedMessage, object>();

/** Converts a message to JSON. A response includes its default values, as in lnd's REST API. */
function toJson(
  abridged: AbridgedMessage | undefined,
  method: MethodDefinition | undefined,
  direction: "request" | "response",
): object | null {
  if (abridged === undefined || method === undefined) return null;
  const cached = jsonCache.get(abridged);
  if (cached !== undefined) return cached;
  const isResponse = direction === "response";
  const message = isResponse
    ? method.decodeResponse(method.encodeResponse(abridged.message))
    : method.decodeRequest(method.encodeRequest(abridged.message));
  const style = { emitUnset: isResponse, separator: ",", hexBytes: true } as const;
  const text = writeProtoJson(message as object, method[`${direction}Type`], style);
  const json = JSON.parse(labelHiddenBytes(text)) as object;
  jsonCache.set(abridged, json);
  return json;
}
