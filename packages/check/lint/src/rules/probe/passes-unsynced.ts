import type { CheckRule } from "../rule.ts";

/** PROBE019: under the `synced` contract, a node that is still syncing must get no traffic. */
export const passesUnsynced: CheckRule = {
  id: "PROBE019",
  family: "probe",
  impact: { consequence: "breach" },
  title: "a node that is not synced to the chain passes",
  reason:
    "lnd is in SERVER_ACTIVE before it has caught up with its chain: it then misses channels that were closed, and payments fail. Only GetInfo says whether it is synced. This rule applies to the contract synced.",
  advice: ({ commands }) =>
    `Check that the node is synced: ${commands.getinfo} | grep -q '"synced_to_chain": *true'.`,
  example: {
    wrong: "lncli state | grep -q SERVER_ACTIVE",
    right: `timeout 4 lncli getinfo | grep -q '"synced_to_chain": *true'`,
  },
  explainsState: ({ state }) => state === "syncing",
  check: {
    *probe({ probe, standbys }) {
      if (standbys === "ready") return;
      if (probe.settings.contract !== "synced" || !probe.gatesOnLeader) return;
      if (probe.verdict("syncing") !== "yes") return;
      // A probe that passes on a standby is reported by a more important rule.
      if (probe.verdict("WAITING_TO_START") === "yes") return;
      yield {
        message: "it passes in SERVER_ACTIVE although the node is not synced to the chain",
        position: probe.locate(probe.findStateQuery(), probe.findStateQuery()?.pipeline),
      };
    },
  },
};
