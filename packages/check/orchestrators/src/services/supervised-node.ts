import type { Supervision } from "@leaderlab/check-model";
import type { Clock, Timer } from "@leaderlab/clock";
import type { ClusterNode } from "@leaderlab/cluster-core";

/** How a node is supervised. It is plain data, so that results can be cached by value. */
export interface SupervisorPlan extends Supervision {
  /** What the ExecStartPost commands do on a standby. */
  readonly afterStart: "pass" | "wait" | "fail";
  /** The flags that give a simulated node its version and election timings. Default: none. */
  readonly lndFlags?: readonly string[] | undefined;
}

/** Why a process ended. `clean` means that it exited by itself with a code that counts as success. */
export type ExitReason = "start timeout" | "failed command" | "watchdog" | "clean" | "exit code";

export interface Termination {
  readonly reason: ExitReason;
  readonly afterMs: number;
  readonly isStandby: boolean;
}

/** The exit reasons after which each of systemd's `Restart=` settings restarts a service. */
const restartsOn: { readonly [restart: string]: readonly ExitReason[] } = {
  always: ["start timeout", "failed command", "watchdog", "clean", "exit code"],
  "on-success": ["clean"],
  "on-failure": ["start timeout", "failed command", "watchdog", "exit code"],
  "on-abnormal": ["start timeout", "watchdog"],
  "on-abort": [],
  "on-watchdog": ["watchdog"],
};

const standbyFailureMs = 5000;
const stopTimeoutMs = 90_000;
/** More restarts would show nothing new. */
const maxStarts = 20;

/** A node whose process a supervisor starts, terminates and restarts. */
export class SupervisedNode {
  readonly terminations: Termination[] = [];
  isAbandoned = false;
  readonly node: ClusterNode;
  readonly #clock: Clock;
  readonly #plan: SupervisorPlan;
  readonly #startTimes: number[] = [];
  #timers: Timer[] = [];
  #isStarted = false;
  #exitReason: ExitReason | undefined;

  constructor(node: ClusterNode, clock: Clock, plan: SupervisorPlan) {
    this.node = node;
    this.#clock = clock;
    this.#plan = plan;
  }

  get status(): string {
    if (this.isAbandoned) return "given up";
    return !this.node.isUp ? "restarting" : this.#isStarted ? "active" : "activating";
  }

  start(): void {
    const { starts, withinMs } = this.#plan.burst;
    const nowMs = this.#clock.now();
    const recentStarts = this.#startTimes.filter((atMs) => nowMs - atMs < withinMs).length;
    if (recentStarts >= starts || this.#startTimes.length >= maxStarts) {
      this.isAbandoned = true;
      return;
    }
    this.#startTimes.push(nowMs);
    this.#isStarted = false;
    this.#exitReason = undefined;
    void this.node.start().catch(() => {});
    this.#schedule(this.#plan.startLimitMs, () => this.#terminate("start timeout"));
    if (this.#plan.afterStart === "fail") {
      this.#schedule(standbyFailureMs, () => this.#isElected || this.#terminate("failed command"));
    }
  }

  onStateChange(): void {
    const { startedWhen, afterStart, watchdogMs } = this.#plan;
    if (this.#isStarted || !this.node.isUp || startedWhen === "exited") return;
    const startsOnlyAsLeader = startedWhen === "notified" || afterStart !== "pass";
    if (startsOnlyAsLeader && !this.#isElected) return;
    this.#isStarted = true;
    this.#cancelTimers();
    this.#schedule(watchdogMs, () => this.#terminate("watchdog"));
  }

  onExit(code: number): void {
    this.#cancelTimers();
    const isRestarted =
      this.#exitReason === undefined
        ? restartsAfterExit(this.#plan, code)
        : restartsOn[this.#plan.restart]?.includes(this.#exitReason);
    if (isRestarted) {
      this.#schedule(this.#plan.restartDelayMs, () => this.start());
    } else this.isAbandoned = true;
  }

  /** Whether lnd has won the election, which is when it notifies systemd. */
  get #isElected(): boolean {
    return this.node.state !== undefined && this.node.state !== "WAITING_TO_START";
  }

  #terminate(reason: ExitReason): void {
    this.#exitReason = reason;
    const afterMs = this.#clock.now() - (this.#startTimes.at(-1) ?? 0);
    this.terminations.push({ reason, afterMs, isStandby: !this.#isElected });
    void this.node.stop().catch(() => {});
    this.#schedule(stopTimeoutMs, () => void this.node.kill().catch(() => {}));
  }

  #schedule(ms: number, call: () => void): void {
    if (Number.isFinite(ms)) this.#timers.push(this.#clock.setTimer(ms, call));
  }

  #cancelTimers(): void {
    for (const timer of this.#timers) timer.cancel();
    this.#timers = [];
  }
}

/** Returns whether a supervisor starts a node again that has exited by itself. */
export function restartsAfterExit(
  { restart, exitCodes }: Pick<SupervisorPlan, "restart" | "exitCodes">,
  code: number,
): boolean {
  const { clean = [], restarted = [], notRestarted = [] } = exitCodes ?? {};
  if (notRestarted.includes(code)) return false;
  const reason = code === 0 || clean.includes(code) ? "clean" : "exit code";
  return restarted.includes(code) || restartsOn[restart]?.includes(reason) === true;
}
