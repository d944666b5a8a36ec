import { isLndQuery } from "@leaderlab/check-facts";
import { internalPrograms, lndClients } from "@leaderlab/check-shell";
import { recommendedProbe } from "@leaderlab/lnd-timing";
import { adviseReady } from "../advice.ts";
import type { CheckRule } from "../rule.ts";
import { blameIgnoredStatus } from "./ignored-status.ts";
import { passesOnOpenPort } from "./wrong-states.ts";

/** PROBE022: a single node has no standbys, but it answers long before it can be used. */
export const passesWhileLocked: CheckRule = {
  id: "PROBE022",
  family: "probe",
  impact: { consequence: "delay" },
  title: "a single node that counts as ready while its wallet is locked",
  reason:
    "lnd opens its ports at once, and answers while it migrates its database or waits for its wallet password. Until it serves, it refuses almost every call. A check of the port, of the process, or of any reply passes during all of that time.",
  advice: (probe) =>
    `${adviseReady(probe)} If clients must reach a locked node to unlock it, pass \`--contract leader\`.`,
  example: {
    wrong: "curl -sk https://localhost:8080/v1/getinfo",
    right: recommendedProbe.command,
  },
  explainsState: passesOnOpenPort,
  isFixedAsNote: true,
  check: {
    *probe(input) {
      const { probe } = input;
      if (probe.wait?.waitsForFiles) {
        if (probe.verdict("LOCKED") !== "yes") return;
        const message =
          "it only waits for lnd's files, which also exist while the wallet is locked";
        yield { message, position: probe.position };
        return;
      }
      // A script that starts lnd may give up waiting, but must not mistake an open port for a
      // usable node.
      const waitsForStartedNode =
        probe.startsLnd && probe.role === "waiter" && !probe.continuesAfterRetries;
      const needsUsableNode = waitsForStartedNode || (probe.isSingleNode && probe.gatesOnLeader);
      if (!needsUsableNode || probe.settings.contract === "leader") return;
      if (probe.unlocksWallet) return;
      // PROBE012 reports a probe that tells the states apart, and accepts too many.
      if (probe.verdict("LOCKED") !== "yes" || probe.verdict("WAITING_TO_START") !== "yes") return;
      const request = probe.commands.find((command) => isLndQuery(command, "info"));
      const command =
        probe.findStateQuery() ??
        request ??
        probe.commands.find(
          ({ name }) => lndClients.has(name) || name === internalPrograms.connect,
        );
      const verb = probe.role === "waiter" ? "continues" : "passes";
      let message = `it ${verb} while the wallet is locked, before lnd serves`;
      if (probe.continuesAfterRetries)
        message =
          "it gives up after a few attempts, and then continues although lnd does not serve";
      else if (request !== undefined && command === request)
        message = `it ${verb} on lnd's error reply, as when the wallet is locked`;
      yield blameIgnoredStatus(input, { message, position: probe.locate(command) });
    },
  },
};
