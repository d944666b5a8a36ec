import type { Clock, Random, Timer } from "@leaderlab/clock";
import type { ClusterNode, ProbeAnswer } from "@leaderlab/lnd-cluster";
import { Kubelet } from "@leaderlab/lnd-cluster/memory";
import type { HeldState } from "../../model/check-report.ts";
import type { PlannedProbe, PlannedWorkload } from "../../model/cluster/cluster-plan.ts";
import type { KubernetesVersion } from "../../model/cluster/kubernetes-version.ts";
import { sampleProbeResult } from "./sample-probe-result.ts";

/** A pod that a controller wants to create. */
export interface NewPod {
  readonly ordinal: number;
  readonly revision: number;
}

export interface PodChanges {
  readonly create: readonly NewPod[];
  readonly remove: readonly Pod[];
}

/** The state that a workload's controller reconciles. */
export interface ControllerView<Control extends PlannedWorkload["control"]> {
  readonly workload: PlannedWorkload & { readonly control: Control };
  readonly pods: readonly Pod[];
  /** The revision that pods should have. */
  readonly revision: number;
  readonly version: KubernetesVersion;
  readonly nowMs: number;
}

export interface PodOptions extends NewPod {
  readonly name: string;
  /** The index of its workload. */
  readonly owner: number;
  readonly workload: PlannedWorkload;
  readonly node: ClusterNode;
  readonly clock: Clock;
  readonly random: Random;
  hasLeader(): boolean;
  /** Called when the pod's readiness changes, or it is gone. */
  onChange(pod: Pod): void;
  /** Called when a probe causes a restart of its lnd. */
  onRestart(pod: Pod, probe: PlannedProbe): void;
}

/** A pod that runs lnd, from its creation until its process exits after deletion. */
export class Pod {
  readonly name: string;
  readonly owner: number;
  readonly ordinal: number;
  revision: number;
  readonly node: ClusterNode;
  readonly createdMs: number;
  readySinceMs: number | undefined;
  isTerminating = false;
  isGone = false;
  readonly #options: PodOptions;
  readonly #kubelets: readonly Kubelet<PlannedProbe>[];
  #graceTimer: Timer | undefined;
  #stopTimer: Timer | undefined;

  constructor(options: PodOptions) {
    const { name, owner, ordinal, revision, node, clock, workload } = options;
    this.#options = options;
    this.name = name;
    this.owner = owner;
    this.ordinal = ordinal;
    this.revision = revision;
    this.node = node;
    this.createdMs = clock.now();
    this.#start();
    this.#kubelets = workload.containers.map((probes, index) => this.#createKubelet(probes, index));
    this.update();
  }

  get state(): HeldState | "down" {
    if (this.node.isPaused) return "stopped-leader";
    return this.node.state ?? "down";
  }

  update(): void {
    const isReady = !this.isGone && this.#kubelets.every((kubelet) => kubelet.isReady);
    if (isReady !== (this.readySinceMs !== undefined)) {
      this.readySinceMs = isReady ? this.#options.clock.now() : undefined;
    }
    this.#options.onChange(this);
  }

  onExit(): void {
    this.#stopTimer?.cancel();
    this.#stopTimer = undefined;
    if (!this.isTerminating) {
      this.#kubelets[0]?.onExit();
      return;
    }
    this.#graceTimer?.cancel();
    this.isGone = true;
    this.update();
  }

  /** Deletes the pod as `kubectl delete pod` does: the preStop hook, SIGTERM, and SIGKILL after the grace period. */
  delete(): void {
    if (this.isTerminating) return;
    this.isTerminating = true;
    this.close();
    const { clock, workload } = this.#options;
    if (!this.node.isUp) {
      this.onExit();
      return;
    }
    const { graceMs, stopDelayMs = 0 } = workload;
    // The kubelet interrupts a hook at the end of the grace period, and then allows two more seconds.
    const isHookInterrupted =
      Number.isFinite(stopDelayMs) && stopDelayMs > 0 && stopDelayMs >= graceMs;
    const killMs = isHookInterrupted ? graceMs + 2000 : graceMs;
    this.#graceTimer = clock.setTimer(killMs, () => void this.kill());
    this.#stop();
    this.update();
  }

  /** Kills all of its processes, including any watchdog, so that nothing hands over. */
  async kill(): Promise<void> {
    const { node } = this;
    // The simulated watchdog dies with lnd only if their machine is frozen.
    if (node.handover !== undefined && node.isUp && !node.isPaused) await node.pause();
    if (node.isUp) await node.kill();
  }

  close(): void {
    for (const kubelet of this.#kubelets) kubelet.stop();
  }

  #start(): void {
    if (!this.node.isUp) void this.node.start().catch(() => {});
  }

  #stop(): void {
    const { clock, workload } = this.#options;
    const { graceMs, stopDelayMs = 0 } = workload;
    if (stopDelayMs === 0) this.#sendSigterm();
    else if (Number.isFinite(stopDelayMs)) {
      this.#stopTimer ??= clock.setTimer(Math.min(stopDelayMs, graceMs), () => this.#sendSigterm());
    }
  }

  #sendSigterm(): void {
    // A paused process does not react to SIGTERM.
    if (this.node.status === "running" && !this.node.isPaused)
      void this.node.stop().catch(() => {});
  }

  /**
   * Creates a container's kubelet. Only the first container runs lnd; the others only affect
   * readiness.
   */
  #createKubelet(probes: readonly PlannedProbe[], index: number): Kubelet<PlannedProbe> {
    const { clock, random, workload, onRestart } = this.#options;
    const isLnd = index === 0;
    return new Kubelet({
      clock,
      pickOffsetMs: (periodMs) => random.nextFloat() * periodMs,
      probes,
      graceMs: workload.graceMs,
      answer: (probe) => this.#runProbe(probe),
      control: {
        start: () => isLnd && this.#start(),
        stop: () => isLnd && this.#stop(),
        kill: () => isLnd && void this.kill(),
      },
      onChange: () => queueMicrotask(() => this.update()),
      onRestart: (probe) => isLnd && onRestart(this, probe),
    });
  }

  #runProbe({ passes }: PlannedProbe): ProbeAnswer {
    const { random, hasLeader } = this.#options;
    const state = this.state === "down" ? "nothing-listening" : this.state;
    if (passes === "any leader") return { isSuccess: hasLeader(), durationMs: 0 };
    if ("rows" in passes) return sampleProbeResult(passes, state, random);
    return { isSuccess: passes.includes(state), durationMs: 0 };
  }
}

/** Returns whether a pod has been ready for `minReadyMs` and is not being deleted. */
export function isAvailable(pod: Pod, minReadyMs: number, nowMs: number): boolean {
  const { readySinceMs, isTerminating } = pod;
  return !isTerminating && readySinceMs !== undefined && nowMs - readySinceMs >= minReadyMs;
}
