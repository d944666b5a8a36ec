import type { Clock, Random } from "@leaderlab/clock";
import type { Endpoint } from "./endpoints/endpoint.ts";

export interface DrillNode {
  readonly name: string;
  readonly grpc: Endpoint;
  readonly rest: Endpoint | undefined;
}

/** The cluster under test, and the operator's commands for it. */
export interface Deployment {
  /** The addresses that apps use. */
  readonly clients: readonly Endpoint[];
  readonly nodes: readonly DrillNode[];
  readonly stop?: Command | undefined;
  readonly restore?: Command | undefined;
  /** Reads the fence's status from lnd's database. Resolves to undefined if there is no fence. */
  readonly readFence?: (() => Promise<FenceStatus | undefined>) | undefined;
}

/** The installed version of `fence.sql`, and the rows of `lnd_fence.status`. */
export interface FenceStatus {
  readonly version: number;
  readonly logins: readonly {
    /** Undefined in the only row of a fence without nodes. */
    readonly login: string | undefined;
    readonly holdsFence: boolean;
    readonly problem: string | undefined;
    readonly remedy: string | undefined;
  }[];
}

/**
 * Runs a command for a node. Resolves when it has exited, with how it failed, such as `exited with
 * code 1`, or with undefined. The signal kills it.
 */
export type Command = (node: string, signal: AbortSignal) => Promise<string | undefined>;

export interface DrillOptions {
  readonly clock: Clock;
  readonly random: Random;
  /** The limit of an outage, and of each other wait. */
  readonly timeoutMs: number;
  /** Ends the drill early. It still restores the node that it has stopped. */
  readonly signal: AbortSignal;
  /** Asks before the first stop. Without it, nobody is asked. */
  readonly confirm?: ((leader: string, channelCount: number) => Promise<boolean>) | undefined;
  readonly onFinding: (finding: Finding) => void;
  /** Says what the drill is waiting for. */
  readonly onProgress: (text: string) => void;
}

/** One line of a report. */
export interface Finding {
  /** A stable name for what was checked, such as `routing` or `failover`. */
  readonly check: string;
  readonly status: "pass" | "warning" | "fail" | "inconclusive";
  /** What was observed. */
  readonly message: string;
  readonly likelyCause?: string;
  readonly repair?: string;
}

/** One failover, in milliseconds. The three phases add up to the downtime. */
export interface Failover {
  readonly from: string;
  readonly to: string;
  /** The time from the last answer of the old leader until clients reach the new one over every protocol. */
  readonly downtimeMs: number;
  /** The first phase, which ends when the successor leaves WAITING_TO_START. */
  readonly electionMs: number;
  /** The second phase, which ends when the successor is SERVER_ACTIVE. */
  readonly takeoverMs: number;
  /** The third phase, which ends when clients reach the successor. */
  readonly routingMs: number;
  /** The time from the start of the downtime until all active channels were active again. Absent without any. */
  readonly channelDowntimeMs?: number;
}

export interface DrillReport {
  readonly status: "pass" | "fail" | "inconclusive";
  readonly findings: readonly Finding[];
  readonly failovers: readonly Failover[];
  readonly notTested: readonly string[];
  /** What each node and client address answered last, such as `lnd-2 is LOCKED`. */
  readonly finalState: readonly string[];
}

/** Ends a drill with a finding. */
export class DrillEnd extends Error {
  override readonly name = "DrillEnd";
  readonly finding: Finding;

  constructor(status: "fail" | "inconclusive", finding: Omit<Finding, "status">) {
    super(finding.message);
    this.finding = { ...finding, status };
  }
}

type Advice = Pick<Finding, "likelyCause" | "repair">;

/** Returns the error for a failure that was observed. */
export const fail = (check: string, message: string, advice: Advice) =>
  new DrillEnd("fail", { check, message, ...advice });

/** Returns a finding that does not end the drill. */
export function warn(check: string, message: string, advice: Advice = {}): Finding {
  return { check, status: "warning", message, ...advice };
}
