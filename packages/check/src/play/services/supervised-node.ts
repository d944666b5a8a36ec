import type { Clock, Timer } from "@leaderlab/clock";
import type { ClusterNode } from "@leaderlab/cluster";
import type { Supervision } from "../../model/deployment/service-unit.ts";

/** How a node is treated. Only plain values, so that equal ones are played once. */
export interface SupervisorPlan extends Supervision {
  /** What the commands do on a standby that have to end before the start is over. */
  readonly afterStart: "pass" | "wait" | "fail";
}

/** Why a process ended; `clean`: by itself, with exit code 0. */
export type EndReason = "start timeout" | "failed command" | "watchdog" | "clean" | "exit code";

/** A process that its supervisor has ended. */
export interface SupervisedEnd {
  readonly reason: EndReason;
  /** Since its start. */
  readonly afterMs: number;
  readonly isStandby: boolean;
}

const restartedAfter: { readonly [restart: string]: readonly EndReason[] } = {
  always: ["start timeout", "failed command", "watchdog", "clean", "exit code"],
  "on-success": ["clean"],
  "on-failure": ["start timeout", "failed command", "watchdog", "exit code"],
  "on-abnormal": ["start timeout", "watchdog"],
  "on-abort": [],
  "on-watchdog": ["watchdog"],
};

/** How long a command that runs after the start has to see a standby. */
const standbyMs = 5000;
const stopLimitMs = 90_000;
/** More starts show nothing new. */
const maxStarts = 20;

/** A node whose process a supervisor starts, ends and starts again. */
export class SupervisedNode {
  /** How often the supervisor has ended it, and why. */
  readonly ends: SupervisedEnd[] = [];
  /** Whether it is not started again. */
  isGivenUp = false;
  readonly node: ClusterNode;
  readonly #clock: Clock;
  readonly #plan: SupervisorPlan;
  readonly #starts: number[] = [];
  #timers: Timer[] = [];
  #isStarted = false;
  #reason: EndReason | undefined;

  constructor(node: ClusterNode, clock: Clock, plan: SupervisorPlan) {
    this.node = node;
    this.#clock = clock;
    this.#plan = plan;
  }

  get status(): string {
    if (this.isGivenUp) return "given up";
    return !this.node.isUp ? "restarting" : this.#isStarted ? "active" : "activating";
  }

  start(): void {
    const { starts, withinMs } = this.#plan.burst;
    const nowMs = this.#clock.now();
    const recent = this.#starts.filter((atMs) => nowMs - atMs < withinMs).length;
    if (recent >= starts || this.#starts.length >= maxStarts) {
      this.isGivenUp = true;
      return;
    }
    this.#starts.push(nowMs);
    this.#isStarted = false;
    this.#reason = undefined;
    void this.node.start().catch(() => {});
    this.#after(this.#plan.startLimitMs, () => this.#end("start timeout"));
    if (this.#plan.afterStart === "fail") {
      this.#after(standbyMs, () => this.#isElected || this.#end("failed command"));
    }
  }

  /** To be called when the node's state has changed. */
  look(): void {
    const { startsWhen, afterStart, watchdogMs } = this.#plan;
    if (this.#isStarted || !this.node.isUp || startsWhen === "exited") return;
    if ((startsWhen === "notified" || afterStart !== "pass") && !this.#isElected) return;
    this.#isStarted = true;
    this.#cancelTimers();
    this.#after(watchdogMs, () => this.#end("watchdog"));
  }

  /** To be called when its process has ended. */
  ended(code: number): void {
    const reason = this.#reason ?? (code === 0 ? "clean" : "exit code");
    this.#cancelTimers();
    if (restartedAfter[this.#plan.restart]?.includes(reason) === true) {
      this.#after(this.#plan.restartDelayMs, () => this.start());
    } else this.isGivenUp = true;
  }

  /** lnd reports to systemd after its election. */
  get #isElected(): boolean {
    return this.node.state !== undefined && this.node.state !== "WAITING_TO_START";
  }

  #end(reason: EndReason): void {
    this.#reason = reason;
    const afterMs = this.#clock.now() - (this.#starts.at(-1) ?? 0);
    this.ends.push({ reason, afterMs, isStandby: !this.#isElected });
    void this.node.stop().catch(() => {});
    this.#after(stopLimitMs, () => void this.node.kill().catch(() => {}));
  }

  #after(ms: number, call: () => void): void {
    if (Number.isFinite(ms)) this.#timers.push(this.#clock.setTimer(ms, call));
  }

  #cancelTimers(): void {
    for (const timer of this.#timers) timer.cancel();
    this.#timers = [];
  }
}
