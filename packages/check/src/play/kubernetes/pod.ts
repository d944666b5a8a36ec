import type { Clock, Random, Timer } from "@leaderlab/clock";
import type { ClusterNode, ProbeAnswer } from "@leaderlab/cluster";
import type { HeldState } from "../../model/check-report.ts";
import type { PlannedProbe, PlannedWorkload } from "../../model/cluster/cluster-plan.ts";
import type { KubernetesVersion } from "../../model/cluster/kubernetes-version.ts";
import { Kubelet } from "./kubelet.ts";
import { measuredAnswer } from "./measured-answer.ts";

/** A pod that a controller wants. */
export interface NewPod {
  readonly ordinal: number;
  readonly revision: number;
}

/** What a controller wants to change. */
export interface PodChanges {
  readonly create: readonly NewPod[];
  readonly remove: readonly Pod[];
}

/** What the controller of a workload knows when it acts. */
export interface ControllerView<Control extends PlannedWorkload["control"]> {
  readonly workload: PlannedWorkload & { readonly control: Control };
  readonly pods: readonly Pod[];
  /** The revision that pods should have. */
  readonly revision: number;
  readonly version: KubernetesVersion;
  readonly nowMs: number;
}

/** What a pod runs on. */
export interface PodParts extends NewPod {
  readonly name: string;
  /** The index of its workload. */
  readonly owner: number;
  readonly workload: PlannedWorkload;
  /** The lnd that runs in it. */
  readonly node: ClusterNode;
  readonly clock: Clock;
  readonly random: Random;
  /** Whether any node of the cluster serves. */
  hasLeader(): boolean;
  /** Its readiness has changed, or it is gone. */
  onChange(pod: Pod): void;
  /** A probe has caused a restart of its lnd. */
  onRestart(pod: Pod, probe: PlannedProbe): void;
}

/** A pod with an lnd, from its creation until its process has ended after a deletion. */
export class Pod {
  readonly name: string;
  readonly owner: number;
  readonly ordinal: number;
  revision: number;
  readonly node: ClusterNode;
  readonly createdMs: number;
  /** Since when it is ready; undefined while it is not. */
  readySinceMs: number | undefined;
  isTerminating = false;
  isGone = false;
  readonly #parts: PodParts;
  readonly #kubelets: readonly Kubelet<PlannedProbe>[];
  #grace: Timer | undefined;

  constructor(parts: PodParts) {
    const { name, owner, ordinal, revision, node, clock, workload } = parts;
    this.#parts = parts;
    this.name = name;
    this.owner = owner;
    this.ordinal = ordinal;
    this.revision = revision;
    this.node = node;
    this.createdMs = clock.now();
    this.#start();
    this.#kubelets = workload.containers.map((probes, index) => this.#container(probes, index));
    this.update();
  }

  get state(): HeldState | "down" {
    if (this.node.isPaused) return "stopped-leader";
    return this.node.state ?? "down";
  }

  /** Takes notice of a change of its containers. */
  update(): void {
    const isReady = !this.isGone && this.#kubelets.every((kubelet) => kubelet.isReady);
    if (isReady !== (this.readySinceMs !== undefined)) {
      this.readySinceMs = isReady ? this.#parts.clock.now() : undefined;
    }
    this.#parts.onChange(this);
  }

  /** The process of its lnd has ended. */
  ended(): void {
    if (!this.isTerminating) {
      this.#kubelets[0]?.ended();
      return;
    }
    this.#grace?.cancel();
    this.isGone = true;
    this.update();
  }

  /** Deletes it, as `kubectl delete pod` does: SIGTERM, and SIGKILL after the grace period. */
  delete(): void {
    if (this.isTerminating) return;
    this.isTerminating = true;
    this.close();
    const { clock, workload } = this.#parts;
    if (!this.node.isUp) {
      this.ended();
      return;
    }
    this.#grace = clock.setTimer(workload.graceMs, () => void this.#kill());
    this.#stop();
    this.update();
  }

  /** Ends its probes. */
  close(): void {
    for (const kubelet of this.#kubelets) kubelet.stop();
  }

  #start(): void {
    if (!this.node.isUp) void this.node.start().catch(() => {});
  }

  #stop(): void {
    // A paused process reacts to nothing until it is killed.
    if (this.node.status === "running" && !this.node.isPaused)
      void this.node.stop().catch(() => {});
  }

  async #kill(): Promise<void> {
    if (this.node.isUp) await this.node.kill();
  }

  /** The first container is lnd; the others only add their readiness. */
  #container(probes: readonly PlannedProbe[], index: number): Kubelet<PlannedProbe> {
    const { clock, random, workload, onRestart } = this.#parts;
    const isLnd = index === 0;
    return new Kubelet({
      clock,
      random,
      probes,
      graceMs: workload.graceMs,
      answer: (probe) => this.#answer(probe),
      control: {
        start: () => isLnd && this.#start(),
        stop: () => isLnd && this.#stop(),
        kill: () => isLnd && void this.#kill(),
      },
      onChange: () => queueMicrotask(() => this.update()),
      onRestart: (probe) => isLnd && onRestart(this, probe),
    });
  }

  #answer({ passes }: PlannedProbe): ProbeAnswer {
    const { random, hasLeader } = this.#parts;
    const state = this.state === "down" ? "nothing-listening" : this.state;
    if (passes === "any leader") return { isSuccess: hasLeader(), durationMs: 0 };
    if ("rows" in passes) return measuredAnswer(passes, state, random);
    return { isSuccess: passes.includes(state), durationMs: 0 };
  }
}

/** Whether a controller counts on a pod: it has been ready for long enough and is not being deleted. */
export function isAvailable(pod: Pod, minReadyMs: number, nowMs: number): boolean {
  const { readySinceMs, isTerminating } = pod;
  return !isTerminating && readySinceMs !== undefined && nowMs - readySinceMs >= minReadyMs;
}
