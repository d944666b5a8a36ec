import { type AdvisedCommands, adviseCommands } from "@leaderlab/check-facts";
import type { CheckRule } from "../rule.ts";

const advise = ({ ready, withPrerequisite }: AdvisedCommands) =>
  withPrerequisite(`Add a readiness probe or healthcheck that may take 5 s: ${ready}.`);

/** PROBE024: a single node's container counts as ready long before lnd serves. */
export const unprobedNode: CheckRule = {
  id: "PROBE024",
  family: "probe",
  impact: { consequence: "delay" },
  title: "a node without a probe",
  reason:
    "Without a readiness probe or healthcheck, a container counts as ready as soon as it runs. Clients then reach lnd while its wallet is still locked.",
  advice: ({ commands }) => advise(commands),
  example: {
    wrong: "lnd: {image: lightninglabs/lnd}",
    right:
      'lnd:\n  image: lightninglabs/lnd\n  init: true\n  healthcheck: {test: ["CMD-SHELL", "timeout 4 lncli state | grep -q SERVER_ACTIVE"]}',
  },
  isReportedOnce: true,
  check: {
    *deployment({ deployment: { nodes = [], containers }, settings }) {
      for (const node of nodes) {
        const isContainer = node.isFile !== true && node.isUnit !== true;
        const probes = containers.flatMap((item) =>
          item.name === node.subject ? item.probes : [],
        );
        const hasProbe = probes.some(({ probe }) => probe.role !== "waiter");
        if (!isContainer || hasProbe || node.effective?.election !== "no") continue;
        yield {
          about: { name: node.subject },
          position: node.launch?.position,
          message: "lnd has no probe, so it counts as ready while its wallet is still locked",
          advice: advise(adviseCommands(settings.contract, node)),
        };
      }
    },
  },
};
