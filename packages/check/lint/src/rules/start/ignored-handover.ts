import type { CheckRule } from "../rule.ts";

/** START010: the watchdog hands over only if it can tell that lnd is dead. */
export const ignoredHandover: CheckRule = {
  id: "START010",
  family: "start",
  impact: { consequence: "delay" },
  title: "a handover that stays off",
  reason:
    "`WATCHDOG_LEASE_FILE` asks the watchdog to revoke lnd's lease once lnd has exited. It does so only if its command is lnd itself, because the exit of a wrapper does not prove that lnd is dead. Its prefix must also be exactly lnd's, and an older copy of the script ignores the variable. A crash then costs up to a session TTL.",
  advice:
    "Let the watchdog start lnd itself. A start script must run first, and end with `exec watchdog.sh lnd`.",
  example: { wrong: "watchdog.sh start-lnd.sh", right: "watchdog.sh lnd" },
  isUnsimulated: true,
  check: {
    *node({ node: { effective, launch } }) {
      const { handover, argv = [] } = effective?.replicas[0]?.watchdog ?? {};
      const position = launch?.position;
      if (handover === "wrapped")
        yield {
          message: `WATCHDOG_LEASE_FILE has no effect, because the watchdog starts ${argv[0]} instead of lnd's binary`,
          position,
        };
      if (handover === "wider-prefix")
        yield {
          message:
            "WATCHDOG_LEASE_FILE has no effect, because the watchdog's prefix is shorter than lnd's",
          advice:
            "Set WATCHDOG_PREFIX to exactly lnd's cluster.etcd-election-prefix, including any slash at its end.",
          position,
        };
      if (handover === "unsupported")
        yield {
          message: "WATCHDOG_LEASE_FILE has no effect, because this watchdog.sh is too old",
          advice: "Replace it with the current examples/cluster/watchdog.sh.",
          position,
        };
    },
  },
};
