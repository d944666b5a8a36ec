import { mayShareNamespace, type ProbeResults, stripKind } from "@leaderlab/check-facts";
import {
  hasPlaceholder,
  type Service,
  selectsWorkload,
  type Workload,
} from "@leaderlab/check-model";
import { isLocalHost } from "@leaderlab/check-shell";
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
            !waitsForSameWorkload(last, workload, services)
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

/** Returns whether a host name, `[POD.]SERVICE[.NAMESPACE[.svc…]]`, leads to the workload through `service`. */
function namesWorkload(host: string, workload: Workload, service: Service): boolean {
  const shortName = host.replace(/\.svc(?:\..*)?$/, "");
  const [first = "", second, third] = shortName.split(".");
  const isService = (name: string | undefined, namespace: string | undefined) =>
    name === stripKind(service) &&
    (hasPlaceholder(namespace ?? "") || mayShareNamespace(service.namespace, namespace));
  if (third !== undefined) return isService(second, third);
  if (isService(first, second)) return true;
  // Without `.svc`, two labels can also be a pod and its Service, as in `lnd-0.lnd`.
  // In a simulated script, `$HOSTNAME` is `localhost`.
  const mayBePod =
    first.startsWith(`${stripKind(workload)}-`) || isLocalHost(first) || hasPlaceholder(first);
  return shortName === host && mayBePod && isService(second, undefined);
}

function waitsForSameWorkload(
  probe: ProbeResults,
  workload: Workload,
  services: readonly Service[],
): boolean {
  const isThisWorkload = (host: string) =>
    isLocalHost(host) || services.some((service) => namesWorkload(host, workload, service));
  const needsLnd =
    !probe.startsLnd &&
    probe.verdict("nothing-listening") === "no" &&
    probe.passingStates().length > 0;
  return needsLnd && probe.hosts.length > 0 && probe.hosts.every(isThisWorkload);
}
