import {
  type DeclaredNode,
  getOwner,
  type ParsedContainer,
  type ProbedContainer,
  type ResolvedRoute,
} from "@leaderlab/check-model";
import type { ProbeResults } from "./probe-results.ts";
import type { EvaluatedProbe } from "./run-probes.ts";

/** A probe, and what its deployment expects of it. */
export interface ProbeFacts extends EvaluatedProbe {
  /**
   * How the probe has to treat standbys. `none`: the node has no election. `ready`: a proxy or
   * label finds the leader, so this readiness probe may pass on standbys. `waiting`: the probe's
   * role decides.
   */
  readonly standbys: "none" | "ready" | "waiting";
  /** For a liveness probe, the startup probe that has to pass before Kubernetes runs it. */
  readonly startup: ProbeResults | undefined;
}

/** Adds the standby mode and the startup probe to each evaluated probe. */
export function toProbeFacts(
  probes: readonly EvaluatedProbe[],
  routes: readonly ResolvedRoute[],
): readonly ProbeFacts[] {
  const startups = new Map(
    probes
      .filter(({ last }) => last.role === "startup")
      .map(({ container, last }) => [container, last]),
  );
  return probes.map((probe) => {
    const { container } = probe;
    const { role } = probe.last;
    const standbys = getStandbyMode(container, routes) ?? "waiting";
    return {
      ...probe,
      standbys: standbys === "ready" && role !== "readiness" ? "waiting" : standbys,
      startup: role === "liveness" ? startups.get(container) : undefined,
    };
  });
}

/** Returns `none` if a container's node has no standbys, and `ready` if they are meant to be ready. */
export function getStandbyMode(
  container: ParsedContainer,
  routes: readonly ResolvedRoute[],
): ProbedContainer["standbys"] {
  const hasSameOwner = (node: DeclaredNode) =>
    getOwner(node) === (container.owner ?? container.name);
  const route = routes.find(({ group }) => group.nodes.some(hasSameOwner));
  return container.standbys ?? (route?.findsLeader === true ? "ready" : undefined);
}
