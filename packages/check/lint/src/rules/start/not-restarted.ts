import type { CheckRule } from "../rule.ts";

/** START005: lnd exits with 0 when it loses leadership. */
export const notRestarted: CheckRule = {
  id: "START005",
  family: "start",
  impact: { consequence: "no-recovery" },
  title: "a node that loses leadership is not restarted",
  reason:
    "A leader that cannot confirm that it still leads stops, with exit code 0. Neither Restart=on-failure nor Docker's on-failure starts it again. An etcd outage can therefore take down every node.",
  advice: "Use Restart=always for systemd, and restart: unless-stopped for compose.",
  example: { wrong: "Restart=on-failure", right: "Restart=always" },
  check: {
    *compose({ unrestartedNode }) {
      if (unrestartedNode === undefined) return;
      yield {
        about: { name: `service ${unrestartedNode.name}` },
        position: unrestartedNode.position,
        message: `Docker does not restart it after it loses leadership (restart: ${unrestartedNode.restart})`,
      };
    },
    *unit({ unit: { election, supervision, positions }, run }, { earlier }) {
      // A node that systemd keeps killing can be down at the end of the run under any restart policy.
      const isKilled =
        supervision.restart === "always" && earlier.some(({ rule }) => rule.id === "START004");
      if (election !== "yes" || run.abandonedNodes === 0 || isKilled) return;
      yield {
        message: `systemd does not restart a node that has lost leadership (Restart=${supervision.restart})`,
        position: positions.get("Restart") ?? positions.get("ExecStart"),
      };
    },
  },
};
