import { isLndQuery, type ProbeResults } from "@leaderlab/check-facts";
import { lndClients } from "@leaderlab/check-shell";
import { lndStates, recommendedProbe } from "@leaderlab/lnd-timing";
import { adviseCheck, adviseReady, pickCommand } from "../advice.ts";
import { type CheckRule, explainsRun, type RuleMatch } from "../rule.ts";
import type { ProbeInput } from "../rule-inputs.ts";
import { shouldPass } from "./wrong-states.ts";

function explainRequestFailure({ script }: ProbeResults, path = /\/v[12]\//): string | undefined {
  const runs = script?.getRun("SERVER_ACTIVE")?.programs ?? [];
  const request = runs.findLast(
    ({ name, args }) => lndClients.has(name) && args.some((arg) => path.test(arg)),
  );
  return request && lndClients.get(request.name)?.failures?.[request.exitCode];
}

/** Returns the error that a script ran into while lnd was serving: its client's, or else any other. */
function findError({ script }: ProbeResults): string | undefined {
  const run = script?.getRun("SERVER_ACTIVE");
  const client = run?.programs.findLast(({ name }) => lndClients.has(name));
  return client?.error ?? /\S.{0,999}/.exec(run?.stderr ?? "")?.[0];
}

/** Recognizes a loop that queries lnd's state successfully, but whose condition no state meets. */
function explainEndlessWait(probe: ProbeResults): string | undefined {
  const { script, commands, wait } = probe;
  if (script === undefined) return undefined;
  const startsWithWaitLoop = /^(?:#.*\n)*\s*(?:until|while) (?!true|:)/;
  if (wait === undefined && !startsWithWaitLoop.test(script.text)) return undefined;
  if (script.runs.some((run) => run.unknown.size > 0 || run.usesUnknownOutput)) return undefined;
  const durations = new Set(lndStates.map((state) => script.getRun(state)?.durationMs));
  const query = probe.findStateQuery();
  const isAnswered = script
    .getRun("SERVER_ACTIVE")
    ?.programs.some(({ name, exitCode }) => name === query?.name && exitCode === 0);
  return isAnswered && durations.size === 1 && !commands.some((item) => isLndQuery(item, "info"))
    ? "its condition is met in no state"
    : undefined;
}

/** PROBE020: a probe that fails on every node takes a healthy cluster out of service. */
export const neverPasses: CheckRule = {
  id: "PROBE020",
  family: "probe",
  impact: { consequence: "no-recovery" },
  title: "a check that fails even when lnd serves",
  reason:
    "A readiness probe that fails in SERVER_ACTIVE gives no node traffic, and a liveness probe puts the leader in a restart loop. Either its request fails, or it looks for text that lnd does not print. lncli does not read lnd.conf: if lnd has its own lnddir, tlscertpath or rpclisten, lncli needs --lnddir, --tlscertpath or --rpcserver. The finding quotes the error, if there was one.",
  advice: adviseCheck,
  example: {
    wrong: "lncli state | grep -q SERVER_READY",
    right: recommendedProbe.command,
  },
  explainsState: shouldPass,
  check: {
    *probe(input, { earlier }) {
      // An earlier error already explains why the probe never passes.
      if (earlier.some(explainsRun)) return;
      const { probe } = input;
      if (probe.role === "waiter") return yield* checkWaiter(input);
      // lncli prints one or two spaces after a colon, depending on its build.
      const failsWith = (spaces: 1 | 2) =>
        probe.verdict("SERVER_ACTIVE", spaces) === "no" &&
        probe.verdict("RPC_ACTIVE", spaces) === "no";
      if (!failsWith(1) || !failsWith(2)) return;
      const command = probe.findStateQuery();
      const detail =
        probe.getDetail("SERVER_ACTIVE") ?? explainRequestFailure(probe) ?? findError(probe);
      const reason = detail === undefined ? "" : ` (${detail})`;
      yield {
        message:
          probe.role === "liveness"
            ? `it fails in SERVER_ACTIVE${reason}: the leader is restarted in a loop`
            : `it fails in SERVER_ACTIVE${reason}: no node ever gets traffic`,
        states: ["SERVER_ACTIVE"],
        position: probe.locate(command, command?.pipeline),
        ...(hasAdvisedCommand(input) && {
          advice: "It checks for the right state, so correct what makes its request fail.",
        }),
      };
    },
  },
};

function* checkWaiter(input: ProbeInput): Iterable<RuleMatch> {
  const { probe } = input;
  const advice = adviseReady(input);
  if (probe.isWatcher) {
    // Its other requests, such as one to unlock the wallet, may fail on a serving node by design.
    const failure = explainRequestFailure(probe, /\/v1\/state\b/);
    if (failure === undefined || probe.passingStates().length > 0) return;
    const message = `its request fails, even when lnd serves: ${failure}`;
    yield { message, advice, position: probe.locate(probe.findStateQuery()) };
    return;
  }
  // A script may wait for several states in sequence, so that no single state satisfies it.
  const problem =
    probe.passingStates().length === 0 && probe.wait?.usesGuessedValues !== true
      ? (explainRequestFailure(probe) ?? explainEndlessWait(probe))
      : undefined;
  if (problem === undefined) return;
  const message = `it ${probe.script?.isDaemon ? "waits forever" : "gives up"}, even when lnd serves: ${problem}`;
  yield { message, advice, position: probe.locate(probe.findStateQuery()) };
}

function hasAdvisedCommand(input: ProbeInput): boolean {
  const normalize = (command = "") => command.replace(/\btimeout \S+|\s/g, "");
  return normalize(input.probe.parsed.script?.text.text) === normalize(pickCommand(input));
}
