import type { DeclaredNode } from "../../model/deployment/declared-node.ts";
import type { ParsedContainer } from "../../model/deployment/parsed-probe.ts";
import type { ProbedContainer } from "../../model/deployment/probe.ts";
import type { ResolvedRoute } from "../../model/route/resolved-route.ts";
import { getOwner } from "../../model/subject.ts";
import type { ProbeResults } from "./probe-results.ts";
import type { EvaluatedProbe } from "./run-probes.ts";

/** A probe, and what its deployment expects of it. */
export interface ProbeFacts extends EvaluatedProbe {
  /**
   * `none`: its node has no election. `ready`: it is a readiness probe, but something else finds the
   * leader, so it may pass on standbys. `waiting`: it has to treat standbys as its role says.
   */
  readonly standbys: "none" | "ready" | "waiting";
  /** For a liveness probe, the startup probe that has to pass before Kubernetes runs it. */
  readonly startup: ProbeResults | undefined;
}

/** Works out what depends on each probe. */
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
    const {
      container,
      last: { role },
    } = probe;
    const standbys = getStandbyMode(container, routes) ?? "waiting";
    return {
      ...probe,
      standbys: standbys === "ready" && role !== "readiness" ? "waiting" : standbys,
      startup: role === "liveness" ? startups.get(container) : undefined,
    };
  });
}

/** Returns whether a container's node has no standbys, or standbys that are meant to be ready. */
export function getStandbyMode(
  container: ParsedContainer,
  routes: readonly ResolvedRoute[],
): ProbedContainer["standbys"] {
  const isNeighbor = (node: DeclaredNode) => getOwner(node) === (container.owner ?? container.name);
  const route = routes.find(({ group }) => group.nodes.some(isNeighbor));
  return container.standbys ?? (route?.findsLeader === true ? "ready" : undefined);
}
