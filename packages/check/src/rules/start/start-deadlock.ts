import type { ProbeResults } from "../../facts/probes/probe-results.ts";
import { stripKind } from "../../facts/route/entry/topology.ts";
import { isLocalHost } from "../../harness/scripts/target-host.ts";
import { selectsWorkload } from "../../model/deployment/election.ts";
import type { Service } from "../../model/deployment/workload.ts";
import type { CheckRule } from "../rule.ts";

/** START007: an init container or native sidecar waits for lnd, which cannot start before it is done. */
export const startDeadlock: CheckRule = {
  id: "START007",
  family: "start",
  impact: { consequence: "no-recovery" },
  title: "a pod that waits for its own lnd before it starts lnd",
  reason:
    "The kubelet starts lnd only after every init container has ended and every native sidecar has passed its startup probe. If one of them waits for that lnd, the pod never starts.",
  advice: "Move the wait into an ordinary container of the pod, or into the pod of the client.",
  example: {
    wrong: "initContainers: [{command: [sh, -c, 'until lncli state; do sleep 1; done']}]",
    right:
      "containers: [{name: lnd}, {command: [sh, -c, 'until lncli state; do sleep 1; done; …']}]",
  },
  survivalDetail: "lnd does not start",
  check: {
    *deployment({ deployment, joint, probes }) {
      for (const workload of deployment.kubernetes?.workloads ?? []) {
        const services = joint.objects.services.filter((service) =>
          selectsWorkload(service, workload),
        );
        for (const { declared, last } of probes) {
          if (
            !workload.startupBlockers?.includes(declared) ||
            !waitsForSameWorkload(last, services)
          )
            continue;
          yield {
            about: declared.probe,
            message: `it waits for the lnd of ${workload.name}, which starts only after it has passed: the pod never starts`,
            position: last.locate(last.findStateQuery()),
          };
        }
      }
    },
  },
};

function waitsForSameWorkload(probe: ProbeResults, services: readonly Service[]): boolean {
  const names = services.map(stripKind);
  // The Service is the first label of a host name, or the second after a pod's name.
  const isThisWorkload = (host: string) =>
    isLocalHost(host) || host.split(".", 2).some((label) => names.includes(label));
  const needsLnd =
    !probe.startsLnd &&
    probe.verdict("nothing-listening") === "no" &&
    probe.passingStates().length > 0;
  return needsLnd && probe.hosts.length > 0 && probe.hosts.every(isThisWorkload);
}
