import type { StatusCode } from "@leaderlab/rpc";
import type { Ask, RpcName } from "../caller.ts";
import type { Plain, PlainValue } from "../plain-message.ts";

/** A gRPC status code and etcd's error message. */
export type Refusal = readonly [code: StatusCode, text: string];

/** The expected result of a request. If neither field is set, the request only has to succeed. */
export interface Expected {
  readonly answer?: Plain;
  readonly refusal?: Refusal;
}

/**
 * Captures response fields for later steps, by name and path: `{ first: "members.0.ID" }`. Later
 * requests and expectations refer to the value as `kept("first")`, and `as: "first"` sends it as
 * the auth token.
 */
export interface Keeping {
  readonly keep?: Readonly<Record<string, string>>;
}

/** Refers to the value that an earlier step captured under this name. */
export const kept = (name: string): Plain => ({ kept: name });

/** Identifies the caller by a captured token's name or a literal token. Defaults to anonymous. */
interface Asker {
  readonly as?: string | { readonly token: string };
}

/** A reference to the caller. */
export type AskerName = NonNullable<Asker["as"]>;

/** A request and its reply. */
export interface AskStep extends Expected, Keeping, Asker {
  readonly ask: Ask;
}

/** Sends a request without waiting for the response, which a later step unblocks. */
export interface StartStep extends Asker {
  readonly start: string;
  readonly ask: Ask;
}

/** Waits for the response to the `start` step with this name. */
export interface JoinStep extends Expected, Keeping {
  readonly join: string;
}

/** Cancels the call with this name, as a client does at its deadline. */
export interface GiveUpStep {
  readonly giveUp: string;
}

/** Sends a raw HTTP request. */
export interface HttpStep extends Keeping, Asker {
  readonly http: {
    /** Defaults to POST. */
    readonly method?: string;
    /** The path, including the query string. */
    readonly path: string;
    readonly headers?: Readonly<Record<string, string>>;
    /** A string is sent unchanged, an object as JSON, and an array as newline-delimited JSON. */
    readonly body?: string | Plain | readonly Plain[];
  };
  readonly reply: HttpReply;
}

/** The expected HTTP response. Omitted parts may have any value, but both servers must agree. */
export interface HttpReply {
  readonly status: number;
  /** Headers by lowercase name. Null means that the header must be absent. */
  readonly headers?: Readonly<Record<string, string | null>>;
  /** The body as text. */
  readonly text?: string;
  /** The body as JSON. */
  readonly json?: PlainValue;
  /** The first lines of the body, parsed as JSON. The connection is closed after reading them. */
  readonly lines?: readonly PlainValue[];
  /** The distinct matches of `pattern` in the body, sorted. The rest of the body is ignored. */
  readonly found?: { readonly pattern: RegExp; readonly texts: readonly string[] };
}

/** Opens a stream. A name is only needed where a case has several. */
export interface OpenStep extends OnStream, Asker {
  readonly open: RpcName;
  /** The request for a server-streaming method. Other streams get their requests from `send`. */
  readonly request?: Plain;
}

interface OnStream {
  readonly on?: string;
}

/** Sends requests on a stream. Over JSON, all requests must be sent before the first read. */
export interface SendStep extends OnStream {
  readonly send: readonly Plain[];
}

/** Expects exactly these messages next on a stream. */
export interface NextStep extends OnStream {
  readonly next: readonly Plain[];
  /** Accepts the messages in any order. */
  readonly isUnordered?: boolean;
}

/** Closes the client's side of the stream. */
export interface HalfCloseStep {
  /** The stream's name. */
  readonly halfClose: string;
}

/** Expects the stream to end with this status. */
export interface EndsStep extends OnStream {
  readonly ends: Refusal | "OK";
}

/** Cancels the stream from the client side. */
export interface LeaveStep {
  /** The stream's name. */
  readonly leave: string;
}

/**
 * Sends requests on a recorded watch stream, whose messages a later `reported` step checks. Over
 * JSON, a stream's watch steps must be consecutive.
 */
export interface WatchStep extends OnStream, Asker {
  readonly watch: readonly Plain[];
}

/**
 * Expects the messages received on a watch stream since the last `reported` step, by watch ID.
 * Messages that belong to no watcher are under -1. Order matters only within each watcher.
 */
export interface ReportedStep extends OnStream {
  readonly reported: Readonly<Record<number, readonly Plain[]>>;
}

/** One step of a case. A request without an expectation must succeed. */
export type Step =
  | Ask
  | AskStep
  | StartStep
  | JoinStep
  | GiveUpStep
  | HttpStep
  | OpenStep
  | SendStep
  | NextStep
  | HalfCloseStep
  | EndsStep
  | LeaveStep
  | WatchStep
  | ReportedStep;

/** The default stream name. */
export const onlyStream = "the stream";
