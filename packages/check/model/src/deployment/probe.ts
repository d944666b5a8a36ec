import { defaultProbe, type ProbeSettings } from "@leaderlab/lnd-timing";
import type { Position } from "../findings/finding.ts";
import type { ClusterGuard } from "./watchdog.ts";

/**
 * What a probe's result controls: traffic (readiness), restarts (liveness), when the other probes
 * start (startup), or when a script continues (waiter).
 */
export type ProbeRole = "readiness" | "liveness" | "startup" | "waiter";

/** How a probe queries the node. */
export type ProbeAction =
  | { readonly kind: "exec"; readonly command: readonly string[] }
  | {
      readonly kind: "http";
      readonly scheme: "http" | "https";
      /** Default: the node itself. */
      readonly host?: string;
      readonly port: number;
      readonly path: string;
      readonly headers: readonly (readonly [name: string, value: string])[];
    }
  | { readonly kind: "tcp"; readonly port: number }
  | { readonly kind: "grpc"; readonly port: number; readonly service: string };

/** A probe's schedule, in Kubernetes' terms. */
export interface ProbeTimings extends ProbeSettings {
  readonly initialDelayMs: number;
  /** Docker's start period, during which failures do not count. */
  readonly graceMs?: number;
  /** The probe's own `terminationGracePeriodSeconds`, in milliseconds. Default: the pod's. */
  readonly terminationGraceMs?: number;
}

/** Kubernetes' default `terminationGracePeriodSeconds`. */
export const defaultGraceSeconds = 30;

/** Kubernetes' default timings. */
export const kubernetesTimings: ProbeTimings = { initialDelayMs: 0, ...defaultProbe };

/** A health check of a node, or a script that waits for one. */
export interface Probe {
  /** Unique in a report, for example `StatefulSet lnd, container lnd, readinessProbe`. */
  readonly name: string;
  readonly role: ProbeRole;
  readonly action: ProbeAction;
  readonly timings: ProbeTimings;
  readonly position?: Position;
}

/** A container that runs lnd, with its probes. */
export interface ProbedContainer {
  /** For example `StatefulSet lnd, container lnd`, or `command`. */
  readonly name: string;
  readonly image?: string;
  /** Its environment variables, for running its probes. Reports never include them. */
  readonly env?: ReadonlyMap<string, string>;
  /**
   * `none`: its node does not use leader election. `ready`: standbys should be ready, because
   * something else routes traffic to the leader.
   */
  readonly standbys?: "none" | "ready";
  /** The flags for its node's version and election timings. Default: lnd's defaults. */
  readonly lndFlags?: readonly string[];
  /** @internal Undefined if its node has no watchdog. */
  readonly guard?: ClusterGuard;
  /** @internal Its pod's grace period, and the time until lnd gets SIGTERM. Undefined outside a pod. */
  readonly termination?: { readonly graceMs: number; readonly stopDelayMs: number };
  readonly probes: readonly Probe[];
}
