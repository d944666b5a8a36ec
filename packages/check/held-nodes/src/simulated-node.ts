import type { HeldState } from "@leaderlab/check-model";
import type { HeldPorts } from "./held-node.ts";

export interface HttpRequest {
  readonly isTls: boolean;
  /** Default: lnd's REST port. */
  readonly port?: number;
  readonly method: string;
  /** The path with its query string, such as `/v1/invoices?pending_only=true`. */
  readonly path: string;
  readonly headers: readonly (readonly [name: string, value: string])[];
  readonly body: string;
}

/**
 * A response, or why there is none: nothing listens (`refused`), the server never answers
 * (`silent`), or it does not speak HTTP (`garbage`).
 */
export type HttpReply =
  | {
      readonly status: number;
      readonly headers: readonly (readonly [name: string, value: string])[];
      readonly body: string;
      /** The virtual time that it took. Infinity for a stream that stays open. Default: 0. */
      readonly tookMs?: number;
    }
  | "refused"
  | "silent"
  | "garbage";

export interface ProgramResult {
  readonly stdout: string;
  readonly stderr: string;
  readonly exitCode: number;
  /** The virtual time that it ran. Infinity if it never exits by itself. Default: 0. */
  readonly tookMs?: number;
}

/** A node in a fixed state, as client programs see it. */
export interface SimulatedNode {
  readonly state: HeldState;
  /** Its REST and gRPC ports. A port of 0 is disabled. */
  readonly ports: HeldPorts;
  /** The files on its machine by absolute path, such as `tls.cert` and the macaroons. */
  readonly files: ReadonlyMap<string, Uint8Array>;
  rest(request: HttpRequest): Promise<HttpReply>;
  connects(port: number): boolean;
  lncli(argv: readonly string[], options: LncliCallOptions): Promise<ProgramResult>;
}

export interface LncliCallOptions {
  readonly env: ReadonlyMap<string, string>;
  readonly stdin: string;
  /** Number of spaces after a colon in its JSON output, which varies between builds. */
  readonly spaces: 1 | 2;
  /** Reads a file that a script wrote or mounted. Returns undefined if it does not exist. */
  readonly readFile?: (path: string) => Uint8Array | undefined;
}

/** A pool with one node for each state. Nodes start on first use. */
export interface NodePool extends AsyncDisposable {
  node(state: HeldState): Promise<SimulatedNode>;
  stop(): Promise<void>;
}

export interface NodePoolOptions {
  readonly seed?: number;
  /** The checked deployment's lnd flags that affect responses. */
  readonly flags?: readonly string[];
}
