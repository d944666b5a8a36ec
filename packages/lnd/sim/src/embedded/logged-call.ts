/** What the call log keeps of a call, and its conversion to JSON. */
import type { MethodNotice } from "@leaderlab/lnd-lightning";
import type { MethodDefinition } from "@leaderlab/proto";
import { writeProtoJson } from "@leaderlab/rpc";
import { type AbridgedMessage, labelHiddenBytes } from "./abridge-message.ts";

type Direction = "request" | "response";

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
  /** The messages of a stream, oldest first. A node keeps the latest 5,000 of all its streams. */
  readonly messages?: readonly {
    readonly direction: Direction;
    readonly unixMs: number;
    readonly message: object;
  }[];
  /** How many older messages of a stream are no longer in `messages`. */
  readonly droppedMessages?: number;
  /** Whether a long list or value in the request or the response was cut short. */
  readonly isTruncated: boolean;
  /** Set if an lnd version has deprecated or removed the method. */
  readonly notice: MethodNotice | null;
}

/** When something happened in a call. A paused clock gives many things the same time. */
export interface CallPosition {
  readonly unixMs: number;
  /** Increases across all nodes. */
  readonly order: number;
  /** The `seq` of the timeline's latest event. */
  readonly afterSeq: number;
}

export interface LoggedMessage extends AbridgedMessage, CallPosition {
  readonly direction: Direction;
}

export interface LoggedCall
  extends Pick<LabCall, "id" | "node" | "method" | "transport" | "notice"> {
  readonly definition: MethodDefinition | undefined;
  readonly start: CallPosition;
  end?: CallPosition;
  status: string;
  error: string | null;
  failure?: string;
  request?: LoggedMessage;
  response?: LoggedMessage;
  responses: number;
  /** Undefined unless the call is a stream. */
  readonly messages: LoggedMessage[] | undefined;
  droppedMessages: number;
}

/** Converts a call to JSON. Its messages are converted when they are first read. */
export function describeCall(call: LoggedCall, nowUnixMs: number): LabCall {
  const { definition, start, end, request, response, messages, droppedMessages, ...fields } = call;
  const description = {
    ...fields,
    unixMs: Math.round(start.unixMs),
    durationMs: Math.round((end?.unixMs ?? nowUnixMs) - start.unixMs),
    isTruncated: request?.isTruncated === true || response?.isTruncated === true,
    get request() {
      return request ? readMessage(request, call) : null;
    },
    get response() {
      return response ? readMessage(response, call) : null;
    },
  };
  if (messages === undefined) return description;
  const kept = [...messages];
  const get = () =>
    kept.map((each) => ({
      direction: each.direction,
      unixMs: Math.round(each.unixMs),
      message: readMessage(each, call),
    }));
  return Object.defineProperty(Object.assign(description, { droppedMessages }), "messages", {
    get,
    enumerable: true,
  });
}

const jsonCache = new WeakMap<LoggedMessage, object>();

/** Converts a message to JSON. A response includes its default values, as in lnd's REST API. */
export function readMessage(logged: LoggedMessage, { definition: method }: LoggedCall): object {
  const cached = jsonCache.get(logged);
  if (cached !== undefined || method === undefined) return cached ?? {};
  const isResponse = logged.direction === "response";
  const message = isResponse
    ? method.decodeResponse(method.encodeResponse(logged.message))
    : method.decodeRequest(method.encodeRequest(logged.message));
  const style = { emitUnset: isResponse, separator: ",", hexBytes: true } as const;
  const text = writeProtoJson(message as object, method[`${logged.direction}Type`], style);
  const json = JSON.parse(labelHiddenBytes(text)) as object;
  jsonCache.set(logged, json);
  return json;
}
