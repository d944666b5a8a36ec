import {
  type AdvisedCommands,
  adviseCommands,
  describeDependentChanges,
  findPrerequisite,
  needsUserValue,
} from "@leaderlab/check-facts";
import { standbyTraffic } from "../advice.ts";
import type { CheckRule } from "../rule.ts";

const advise = ({ ready, withPrerequisite }: AdvisedCommands) =>
  withPrerequisite(
    `Add a readiness probe with timeoutSeconds: 5 that asks for the state: ${ready}.`,
  );

/** PROBE015: a pod without a readiness probe is ready, and gets traffic, as a standby. */
export const missingReadinessProbe: CheckRule = {
  id: "PROBE015",
  family: "probe",
  impact: { consequence: "standby-traffic" },
  title: "a Service in front of nodes without a readiness probe",
  reason:
    "A Kubernetes Service sends traffic to every pod that is ready, and a pod without a readiness probe is ready as soon as it runs. Standbys run and answer, but refuse almost every call.",
  advice: ({ commands }) => advise(commands),
  example: {
    wrong: "containers: [{name: lnd, image: lightninglabs/lnd}]",
    right:
      'readinessProbe: {exec: {command: [sh, -c, "timeout 4 lncli state | grep -q SERVER_ACTIVE"]}, timeoutSeconds: 5}',
  },
  survivalDetail: standbyTraffic,
  check: {
    *cluster({ traffic }, { facts: { settings, joint } }) {
      for (const { service, unprobed } of traffic) {
        for (const { name, container, lndNodes } of unprobed) {
          const commands = adviseCommands(settings.contract, lndNodes[0]);
          const { edits } = findPrerequisite(commands.ready, lndNodes[0]);
          const isWritable = edits !== undefined && !needsUserValue(commands.ready);
          yield {
            about: container,
            position: container.position,
            message: `${service.name} sends traffic to every node, standbys too: there is no readiness probe to identify the leader`,
            advice: advise(commands) + describeDependentChanges(name, joint.clusters),
            edits: isWritable ? [...container.addProbe(commands.ready), ...edits] : [],
          };
        }
      }
    },
  },
};
