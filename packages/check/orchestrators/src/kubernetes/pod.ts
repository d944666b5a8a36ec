import type {
  HeldState,
  KubernetesVersion,
  PlannedProbe,
  PlannedWorkload,
} from "@leaderlab/check-model";
import type { Clock, Random, Timer } from "@leaderlab/clock";
import type { ClusterNode, ProbeAnswer } from "@leaderlab/cluster-core";
import { Kubelet, loseMachine } from "@leaderlab/cluster-core/memory";
import { sampleProbeResult } from "./sample-probe-result.ts";

/** The time that the kubelet allows between SIGTERM and SIGKILL, even if the grace period is over. */
const minShutdownMs = 2000;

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
  /** The pending SIGTERM and SIGKILL. */
  #signalTimers: readonly Timer[] = [];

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
    for (const timer of this.#signalTimers) timer.cancel();
    this.#signalTimers = [];
    if (!this.isTerminating) {
      this.#kubelets[0]?.onExit();
      return;
    }
    this.close();
    this.isGone = true;
    this.update();
  }

  /** Deletes the pod as `kubectl delete pod` does. Its readiness is probed until lnd exits. */
  delete(): void {
    if (this.isTerminating) return;
    this.isTerminating = true;
    if (!this.node.isUp) {
      this.onExit();
      return;
    }
    this.#terminate();
    this.update();
  }

  /** Kills all of its processes, including any watchdog, so that nothing hands over. */
  kill(): Promise<void> {
    return loseMachine(this.node);
  }

  close(): void {
    for (const kubelet of this.#kubelets) kubelet.stop();
  }

  #start(): void {
    if (!this.node.isUp) void this.node.start().catch(() => {});
  }

  /** Stops lnd's container: the preStop hook, SIGTERM, and SIGKILL after the grace period. */
  #terminate(graceMs = this.#options.workload.graceMs): void {
    const { clock, workload } = this.#options;
    const { stopDelayMs = 0 } = workload;
    const getsSigterm = Number.isFinite(stopDelayMs);
    // The kubelet interrupts a hook at the end of the grace period.
    const hookMs = getsSigterm ? Math.min(stopDelayMs, graceMs) : 0;
    this.#signalTimers = [
      ...this.#signalTimers,
      clock.setTimer(Math.max(graceMs, hookMs + minShutdownMs), () => void this.kill()),
      ...(hookMs > 0 ? [clock.setTimer(hookMs, () => this.#sendSigterm())] : []),
    ];
    if (getsSigterm && hookMs === 0) this.#sendSigterm();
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
    const { clock, random, onRestart } = this.#options;
    const isLnd = index === 0;
    const restart = (probe: PlannedProbe) => {
      onRestart(this, probe);
      this.#terminate(probe.timings.terminationGraceMs);
    };
    return new Kubelet({
      clock,
      pickOffsetMs: (periodMs) => random.nextFloat() * periodMs,
      probes,
      answer: (probe) => this.#runProbe(probe),
      control: {
        start: () => isLnd && this.#start(),
        stop: (probe) => isLnd && !this.isTerminating && restart(probe),
      },
      onChange: () => queueMicrotask(() => this.update()),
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
