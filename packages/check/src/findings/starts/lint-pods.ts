import { isLocalHost } from "../../harness/scripts/target-host.ts";
import type { DeclaredNode } from "../../model/deployment/declared-node.ts";
import type { Deployment } from "../../model/deployment/deployment.ts";
import { selects } from "../../model/deployment/election.ts";
import type { ParsedProbe } from "../../model/deployment/read-probe.ts";
import type { Service } from "../../model/deployment/workload.ts";
import type { Finding } from "../../model/finding.ts";
import type { ProbeResults } from "../probes/probe-results.ts";
import { createFinding } from "../rules/create-finding.ts";

/** Reports the init containers and native sidecars that wait for the lnd which they keep from starting. */
export function findStartDeadlocks(
  { kubernetes }: Deployment,
  services: readonly Service[],
  results: ReadonlyMap<ParsedProbe, ProbeResults>,
): readonly Finding[] {
  return (kubernetes?.workloads ?? []).flatMap((workload) => {
    const ownNames = services
      .filter((service) => selects(service, workload))
      .map(({ name }) => name.replace("Service ", ""));
    const isOwn = (host: string) =>
      isLocalHost(host) ||
      host
        .split(".")
        .slice(0, 2)
        .some((label) => ownNames.includes(label));
    return (workload.startGates ?? []).flatMap((parsed) => {
      const probe = results.get(parsed);
      if (probe === undefined || probe.startsLnd || probe.verdict("nothing-listening") !== "no")
        return [];
      if (
        probe.passingStates().length === 0 ||
        probe.hosts.length === 0 ||
        !probe.hosts.every(isOwn)
      )
        return [];
      const message = `it waits for the lnd of ${workload.name}, which starts only after it has passed: the pod never starts`;
      return [
        createFinding("START007", {
          subject: parsed.probe.name,
          message,
          position: probe.positionOf(probe.stateCommand()),
        }),
      ];
    });
  });
}

/** Suggests a probe for the first single node that has none. */
export function suggestProbe({ nodes = [], containers }: Deployment): readonly Finding[] {
  const hasProbe = ({ subject }: DeclaredNode) =>
    containers.some(
      ({ name, probes }) => name === subject && probes.some(({ probe }) => probe.role !== "waiter"),
    );
  const node = nodes.find(
    (item) =>
      item.effective?.election === "no" &&
      item.isFile !== true &&
      item.subject !== "ExecStart" &&
      !hasProbe(item),
  );
  if (node === undefined) return [];
  const message = "lnd has no probe, so it counts as ready while its wallet is still locked";
  return [
    createFinding("PROBE024", { subject: node.subject, message, position: node.launch?.position }),
  ];
}
