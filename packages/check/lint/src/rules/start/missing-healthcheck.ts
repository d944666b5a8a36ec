import { type AdvisedCommands, adviseCommands, findQueriedNode } from "@leaderlab/check-facts";
import type { CheckRule } from "../rule.ts";

const advise = ({ ready, withPrerequisite }: AdvisedCommands) =>
  withPrerequisite(
    `Depend on \`service_started\`. A node without an election can have a healthcheck instead: ${ready}.`,
  );

/** START002: Compose cannot wait for the health of lnd's image. */
export const missingHealthcheck: CheckRule = {
  id: "START002",
  family: "start",
  impact: { consequence: "no-recovery" },
  title: "a service that waits for the health of a container without a healthcheck",
  reason:
    "Compose refuses to wait for `service_healthy` when a container has no healthcheck, and lnd's own image has none.",
  advice: ({ commands }) => advise(commands),
  example: {
    wrong:
      "lnd: {image: lightninglabs/lnd}\napp: {depends_on: {lnd: {condition: service_healthy}}}",
    right:
      'lnd:\n  image: lightninglabs/lnd\n  init: true\n  healthcheck: {test: ["CMD-SHELL", "timeout 4 lncli state | grep -q SERVER_ACTIVE"]}\napp: {depends_on: {lnd: {condition: service_healthy}}}',
  },
  check: {
    *compose({ stalled }, { facts }) {
      for (const { service, awaited, reason, position } of stalled) {
        if (reason !== "no healthcheck") continue;
        const node = findQueriedNode({ name: `service ${awaited[0]}` }, facts.deployment);
        yield {
          about: { name: `service ${service.name}` },
          position,
          message: `compose refuses to start it: it waits for ${awaited.join(" and ")} to be healthy, without a healthcheck there`,
          advice: advise(adviseCommands(facts.settings.contract, node)),
        };
      }
    },
  },
};
