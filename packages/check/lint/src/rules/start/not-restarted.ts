import { type Abandonment, ignoresCleanExit } from "@leaderlab/check-facts";
import { type DeclaredNode, findLastEntry } from "@leaderlab/check-model";
import { hasUnknownRelease, previousRelease } from "@leaderlab/check-model/release";
import type { CheckRule, RuleMatch } from "../rule.ts";
import { onReleases } from "./on-releases.ts";

const advice = "Use Restart=always for systemd, and restart: unless-stopped for compose.";

/** START005: lnd exits when it loses leadership, and before 0.22 it does so with code 0. */
export const notRestarted: CheckRule = {
  id: "START005",
  family: "start",
  impact: { consequence: "no-recovery" },
  title: "a node that stops by itself is not restarted",
  reason:
    "A leader that cannot confirm that it still leads stops, with exit code 15, or 0 before lnd 0.22. Neither Restart=on-failure nor Docker's on-failure starts it again after code 0. An etcd outage can take down every node that is not restarted. Before 0.22, a single node can also exit with code 0 when its Postgres restarts.",
  advice,
  example: { wrong: "Restart=on-failure", right: "Restart=always" },
  check: {
    *node({ node }, { facts: { deployment, joint } }) {
      const { entries, effective } = joint.hostNode ?? node;
      const isOnPostgres = findLastEntry(entries, "db.backend")?.value === "postgres";
      const isOldRelease =
        ((effective?.release ?? effective?.version)?.minor ?? 0) <= previousRelease.minor;
      if (effective?.election !== "no" || !isOnPostgres || !isOldRelease) return;
      const { unit, project } = deployment;
      const service = project?.services.find(({ name }) => node.subject === `service ${name}`);
      const staysDown = unit
        ? ignoresCleanExit(unit.supervision)
        : service?.restart.startsWith("on-failure");
      if (!staysDown) return;
      const condition = "Postgres restarts while lnd reads from it";
      yield {
        message:
          "lnd before 0.22 can exit with code 0 when it loses Postgres, and this restart policy then leaves it down",
        position: unit?.positions.get("Restart") ?? service?.position,
        impact: { consequence: "no-recovery", uncertainty: { condition, kind: "rare" } },
      };
    },
    *compose({ unrestartedNode }, { facts }) {
      if (unrestartedNode === undefined) return;
      const { restart, abandonment, position } = unrestartedNode;
      const name = `service ${unrestartedNode.name}`;
      const verb = /:[1-9]/.test(restart) ? "does not always restart" : "does not restart";
      const message = `Docker ${verb} it after it loses leadership (restart: ${restart})`;
      const node = facts.deployment.nodes?.find(({ subject }) => subject === name);
      yield* report({ about: { name }, position, message }, abandonment, node);
    },
    *unit({ unit: { election, supervision, positions }, abandonment }, { earlier, facts }) {
      // A node that systemd keeps killing can be down at the end of the run under any restart policy.
      const isKilled =
        supervision.restart === "always" && earlier.some(({ rule }) => rule.id === "START004");
      if (election !== "yes" || isKilled) return;
      const message = `systemd does not restart a node that has lost leadership (Restart=${supervision.restart})`;
      const position = positions.get("Restart") ?? positions.get("ExecStart");
      yield* report({ message, position }, abandonment, facts.deployment.nodes?.[0]);
    },
  },
};

function* report(
  match: RuleMatch,
  abandonment: Abandonment,
  node: DeclaredNode | undefined,
): Iterable<RuleMatch> {
  if (abandonment === "yes") yield match;
  // The exit codes of an unknown release are not judged.
  else if (abandonment !== "no" && !hasUnknownRelease(node?.effective))
    yield { ...match, ...onReleases(abandonment, advice) };
}
