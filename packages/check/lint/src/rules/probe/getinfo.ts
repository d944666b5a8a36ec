import {
  findExtraField,
  isLndQuery,
  mayPassEarly,
  type ProbeResults,
  startingStates,
} from "@leaderlab/check-facts";
import { lndClients, parseLncli } from "@leaderlab/check-shell";
import { recommendedProbe } from "@leaderlab/lnd-timing";
import { adviseCheck } from "../advice.ts";
import type { CheckRule } from "../rule.ts";
import { shouldPass } from "./wrong-states.ts";

function lacksMacaroon(probe: ProbeResults): boolean {
  if (probe.script === undefined) return /\b500\b/.test(probe.getDetail("SERVER_ACTIVE") ?? "");
  return (probe.script.getRun("SERVER_ACTIVE")?.programs ?? []).some(
    ({ name, args, exitCode }) =>
      lndClients.get(name)?.isHttp &&
      // wget exits with 8 and `curl -f` with 22 on an HTTP error. Other failures never reached lnd.
      [0, 8, 22].includes(exitCode) &&
      args.some((arg) => /\/v1\/(?!state)/.test(arg)) &&
      !args.some((arg) => /macaroon|^@/i.test(arg)),
  );
}

/** Says why a readiness probe that passes in RPC_ACTIVE does not fail the check. */
function explainExcuse(probe: ProbeResults): string {
  const isExcused =
    probe.role === "readiness" && mayPassEarly(probe) && probe.verdict("RPC_ACTIVE") === "yes";
  return isExcused
    ? ". It cannot tell RPC_ACTIVE from SERVER_ACTIVE, so that is an error only if you pass --contract serving"
    : "";
}

/** PROBE010: getinfo needs a macaroon and an unlocked wallet, and can succeed before SERVER_ACTIVE. */
export const getinfo: CheckRule = {
  id: "PROBE010",
  family: "probe",
  impact: { consequence: "delay" },
  title: "getinfo needs a macaroon and an open wallet",
  reason:
    "GetInfo needs a macaroon. Its file exists only after the wallet has been created, in a folder named after the network. GetInfo may also succeed in RPC_ACTIVE, before SERVER_ACTIVE. The state needs no macaroon and is available in every state.",
  advice: adviseCheck,
  example: {
    wrong: "lncli --network=regtest getinfo >/dev/null",
    right: recommendedProbe.command,
  },
  explainsState(row, _table, severity) {
    if (severity === "error") return shouldPass(row);
    return shouldPass(row) ? startingStates.includes(row.state) : row.state === "RPC_ACTIVE";
  },
  isFixedAsNote: true,
  check: {
    *probe({ probe, standbys }) {
      const { action } = probe.parsed.probe;
      const isHttp = action.kind === "http" && /^\/v1\/(?!state)\w/.test(action.path);
      const command = probe.commands.find((called) => isLndQuery(called, "info"));
      if (!isHttp && command === undefined) return;
      const activeVerdicts = ([1, 2] as const).map((spaces) =>
        probe.verdict("SERVER_ACTIVE", spaces),
      );
      if (probe.verdict("RPC_ACTIVE") === "no" && activeVerdicts.includes("yes")) return;
      // Any other reason for which it fails on a serving node is left to PROBE020.
      const alwaysFails =
        activeVerdicts.every((verdict) => verdict === "no") && lacksMacaroon(probe);
      // The script tests a field such as `num_peers`, which the state cannot replace.
      const needsRequest = probe.isGate && findExtraField(probe.script?.text) !== undefined;
      if (needsRequest && probe.verdict("RPC_ACTIVE") === "no" && !alwaysFails) return;
      // Without an election, getinfo is a reasonable probe.
      if (standbys === "none" && !alwaysFails) return;
      const call =
        command?.name === "lncli" ? `lncli ${parseLncli(command.args).verb}` : "this request";
      const request = isHttp ? action.path : call;
      yield {
        message: alwaysFails
          ? `${request} is sent without a macaroon, so lnd refuses it in every state`
          : `${request} needs a macaroon and an open wallet, and may succeed before SERVER_ACTIVE${explainExcuse(probe)}`,
        ...(alwaysFails && { impact: { consequence: "no-recovery" } as const }),
        position: isHttp
          ? (probe.parsed.fields.get("httpGet.path") ?? probe.position)
          : probe.locate(command),
      };
    },
    *pool({ rejections }) {
      for (const { cause, path, position } of rejections) {
        if (cause !== "macaroon") continue;
        yield {
          message: `${path} needs a macaroon, which the check does not send: every server is down`,
          position,
          impact: { consequence: "no-recovery" },
        };
      }
    },
  },
};
