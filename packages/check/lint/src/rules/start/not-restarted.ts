import type { Abandonment } from "@leaderlab/check-facts";
import type { DeclaredNode } from "@leaderlab/check-model";
import { hasUnknownRelease } from "@leaderlab/check-model/release";
import type { CheckRule, RuleMatch } from "../rule.ts";
import { onReleases } from "./on-releases.ts";

const advice = "Use Restart=always for systemd, and restart: unless-stopped for compose.";

/** START005: lnd exits when it loses leadership, and before 0.22 it does so with code 0. */
export const notRestarted: CheckRule = {
  id: "START005",
  family: "start",
  impact: { consequence: "no-recovery" },
  title: "a node that loses leadership is not restarted",
  reason:
    "A leader that cannot confirm that it still leads stops, with exit code 15, or 0 before lnd 0.22. Neither Restart=on-failure nor Docker's on-failure starts it again after code 0. An etcd outage can take down every node that is not restarted.",
  advice,
  example: { wrong: "Restart=on-failure", right: "Restart=always" },
  check: {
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
