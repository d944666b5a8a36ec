import type { HeldState } from "../../model/check-report.ts";
import type { HeldPorts } from "./held-node.ts";

/** A request to a node's REST port. */
export interface HttpRequest {
  readonly isTls: boolean;
  /** Default: that of lnd's REST. */
  readonly port?: number;
  readonly method: string;
  /** With its query: `/v1/invoices?pending_only=true`. */
  readonly path: string;
  readonly headers: readonly (readonly [name: string, value: string])[];
  readonly body: string;
}

/** `refused`: nothing listens; `silent`: no answer ever; `garbage`: not HTTP. */
export type HttpReply =
  | {
      readonly status: number;
      readonly headers: readonly (readonly [name: string, value: string])[];
      readonly body: string;
      /** How long it took in the lab's time; infinite for a stream that stays open. Default: 0. */
      readonly tookMs?: number;
    }
  | "refused"
  | "silent"
  | "garbage";

/** How a program ended. */
export interface ProgramEnd {
  readonly stdout: string;
  readonly stderr: string;
  readonly exitCode: number;
  /** How long it ran in the lab's time; infinite for one that never ends on its own. Default: 0. */
  readonly tookMs?: number;
}

/** A node in one state, as programs reach it. */
export interface PlayedNode {
  readonly state: HeldState;
  /** Its ports for REST and gRPC; 0: none. */
  readonly ports: HeldPorts;
  /** The files of its machine by absolute path: lnd's folder with tls.cert, macaroons … */
  readonly files: ReadonlyMap<string, Uint8Array>;
  /** Sends a request to its REST port. */
  rest(request: HttpRequest): Promise<HttpReply>;
  /** Whether a TCP connection to one of lnd's ports opens. */
  connects(port: number): boolean;
  /** Runs lncli on the node's machine. */
  lncli(argv: readonly string[], options: LncliCallOptions): Promise<ProgramEnd>;
}

/** How lncli is called. */
export interface LncliCallOptions {
  readonly env: ReadonlyMap<string, string>;
  readonly stdin: string;
  /** The spaces after a colon in its output; builds differ. */
  readonly spaces: 1 | 2;
  /** Reads a file that is not lnd's: what a script has written or mounted. Undefined if it does not exist. */
  readonly readFile?: (path: string) => Uint8Array | undefined;
}

/** Nodes in any state that a probe may meet; each is started when it is first asked for. */
export interface PlayedNodes extends AsyncDisposable {
  node(state: HeldState): Promise<PlayedNode>;
  stop(): Promise<void>;
}

/** What distinguishes the nodes. */
export interface PlayedNodesOptions {
  readonly seed?: number;
  /** lnd's flags of the checked deployment, where they change answers. */
  readonly flags?: readonly string[];
}
