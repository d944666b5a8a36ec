import type { CheckRule } from "../rule.ts";

/** The impact if the files do not show lnd's release, and only older ones stay down. */
const onOlderRelease = {
  consequence: "no-recovery",
  uncertainty: { condition: "lnd is older than 0.22" },
} as const;

/** START005: lnd exits when it loses leadership, and before 0.22 it does so with code 0. */
export const notRestarted: CheckRule = {
  id: "START005",
  family: "start",
  impact: { consequence: "no-recovery" },
  title: "a node that loses leadership is not restarted",
  reason:
    "A leader that cannot confirm that it still leads stops, with exit code 15, or 0 before lnd 0.22. Neither Restart=on-failure nor Docker's on-failure starts it again after code 0. An etcd outage can take down every node that is not restarted.",
  advice: "Use Restart=always for systemd, and restart: unless-stopped for compose.",
  example: { wrong: "Restart=on-failure", right: "Restart=always" },
  check: {
    *compose({ unrestartedNode }) {
      if (unrestartedNode === undefined) return;
      const { restart, abandonment } = unrestartedNode;
      const verb = /:[1-9]/.test(restart) ? "does not always restart" : "does not restart";
      yield {
        about: { name: `service ${unrestartedNode.name}` },
        position: unrestartedNode.position,
        message: `Docker ${verb} it after it loses leadership (restart: ${restart})`,
        impact: abandonment === "before 0.22" ? onOlderRelease : undefined,
      };
    },
    *unit({ unit: { election, supervision, positions }, abandonment }, { earlier }) {
      // A node that systemd keeps killing can be down at the end of the run under any restart policy.
      const isKilled =
        supervision.restart === "always" && earlier.some(({ rule }) => rule.id === "START004");
      if (election !== "yes" || abandonment === "no" || isKilled) return;
      yield {
        message: `systemd does not restart a node that has lost leadership (Restart=${supervision.restart})`,
        position: positions.get("Restart") ?? positions.get("ExecStart"),
        impact: abandonment === "before 0.22" ? onOlderRelease : undefined,
      };
    },
  },
};
