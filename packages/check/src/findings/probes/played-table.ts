import { getsTraffic } from "@leaderlab/lnd-timing";
import type { HeldState, ProbeRun, TruthTable } from "../../model/check-report.ts";
import { expectationsOf } from "../../model/deployment/expectations.ts";
import { combineRuns } from "../../model/format.ts";
import type { PlayedProbe } from "./played-probe.ts";

const maxOutput = 1000;

/**
 * Builds a probe's truth table. Returns undefined if a result is unknown or the script never exits.
 */
export function buildTruthTable(probe: PlayedProbe): TruthTable | undefined {
  const { name, role } = probe.read.probe;
  if (probe.script?.isWatcher || probe.isTask || probe.stopsLnd) return undefined;
  const expectations = expectationsOf(role, probe.settings.contract);
  // A script that waits for getinfo may continue about 50 ms early. PROBE010 already reports that.
  const mayPassEarly = probe.limitMs === undefined && probe.stateCommand() === undefined;
  const rows = expectations.map(({ state, expected: wanted }) => {
    // A script that unlocks the wallet may accept any of a leader's states.
    const acceptsEither = probe.opensWallet
      ? getsTraffic(state, "leader")
      : mayPassEarly && state === "RPC_ACTIVE";
    const expected = acceptsEither ? "either" : wanted;
    const runs = ([2, 1] as const).flatMap((spaces) => toProbeRun(probe, state, spaces) ?? []);
    return { state, expected, runs, verdict: combineRuns(runs) };
  });
  const isKnown = rows.every(({ state }) => probe.verdict(state) !== "unknown");
  return isKnown ? { probe: name, role, rows } : undefined;
}

function toProbeRun(probe: PlayedProbe, state: HeldState, spaces: 1 | 2): ProbeRun | undefined {
  const isPass = probe.verdict(state, spaces) === "yes";
  const variant = spaces === 1 ? "lncli with one space" : "";
  const seen = probe.seen(state);
  if (seen !== undefined) {
    if (spaces === 1) return undefined;
    const outcome = isPass ? "success" : "failure";
    return { variant, outcome, exitCode: null, durationMs: 0, output: seen.slice(0, maxOutput) };
  }
  const run = probe.script?.runIn(state, spaces);
  if (run === undefined) return undefined;
  const { limitMs = Number.POSITIVE_INFINITY } = probe;
  const isLate = !isPass && (run.outcome !== "ended" || run.durationMs >= limitMs);
  return {
    variant,
    outcome: isPass ? "success" : isLate ? "timeout" : "failure",
    exitCode: isLate ? null : run.exitCode,
    durationMs: Math.min(run.durationMs, limitMs, Number.MAX_SAFE_INTEGER),
    output: `${run.stdout}${run.stderr}`.trim().slice(0, maxOutput),
  };
}
