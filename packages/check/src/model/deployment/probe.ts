import { defaultProbe, type ProbeSettings } from "@leaderlab/lnd-timing";
import type { Position } from "../finding.ts";

/**
 * What its result decides: traffic (readiness), restarts (liveness), when the other probes start (startup), or when a
 * script continues (waiter).
 */
export type ProbeRole = "readiness" | "liveness" | "startup" | "waiter";

/** How it queries the node. */
export type ProbeAction =
  | { readonly kind: "exec"; readonly command: readonly string[] }
  | {
      readonly kind: "http";
      readonly scheme: "http" | "https";
      /** Undefined: the node itself. */
      readonly host?: string;
      readonly port: number;
      readonly path: string;
      readonly headers: readonly (readonly [name: string, value: string])[];
    }
  | { readonly kind: "tcp"; readonly port: number }
  | { readonly kind: "grpc"; readonly port: number; readonly service: string };

/** Its schedule, with Kubernetes' fields. */
export interface ProbeTimings extends ProbeSettings {
  readonly initialDelayMs: number;
  /** Docker's start period: failures in it do not count. */
  readonly graceMs?: number;
}

/** Kubernetes' own timings. */
export const kubernetesTimings: ProbeTimings = { initialDelayMs: 0, ...defaultProbe };

/** One probe. */
export interface Probe {
  /** Unique in a report, for example `StatefulSet lnd, container lnd, readinessProbe`. */
  readonly name: string;
  readonly role: ProbeRole;
  readonly action: ProbeAction;
  readonly timings: ProbeTimings;
  readonly position?: Position;
}

/** The container that runs an lnd, with its probes. */
export interface ProbedContainer {
  /** `StatefulSet lnd, container lnd`, or `command`. */
  readonly name: string;
  readonly image?: string;
  /** Its variables, for running its probes; no report contains them. */
  readonly env?: ReadonlyMap<string, string>;
  /** `none`: its node elects no leader. `ready`: something else than readiness picks the leader. */
  readonly standbys?: "none" | "ready";
  readonly probes: readonly Probe[];
}
