import { leaksTimers, limitCall, matchTimeout, type ProbeResults } from "@leaderlab/check-facts";
import type { DeclaredNode } from "@leaderlab/check-model";
import type { CheckRule } from "../rule.ts";

const dayMs = 24 * 60 * 60 * 1000;

/** PROBE025: BusyBox's `timeout` leaves an orphan, which lnd as PID 1 never reaps. */
export const leakingTimeout: CheckRule = {
  id: "PROBE025",
  family: "probe",
  impact: {
    consequence: "no-recovery",
    uncertainty: { condition: "the container runs until no process IDs are left" },
  },
  title: "a probe that leaks a process on every run",
  reason:
    "lnd's image has BusyBox's `timeout`, which forks a detached timer. The container's PID 1 has to reap that timer, and lnd reaps nothing. Every probe therefore leaves a zombie, which holds a process ID until the container restarts.",
  advice:
    "Give the container a PID 1 that reaps orphans: set `shareProcessNamespace: true` in the pod's spec, or `init: true` in the Compose service (we have run only the first). Or use curl or GNU wget, which have time limits of their own.",
  example: {
    wrong:
      'lnd:\n  image: lightninglabs/lnd\n  healthcheck: {test: "timeout 4 lncli state | grep -q SERVER_ACTIVE"}',
    right:
      'lnd:\n  image: lightninglabs/lnd\n  init: true\n  healthcheck: {test: "timeout 4 lncli state | grep -q SERVER_ACTIVE"}',
  },
  check: {
    *deployment({ deployment: { nodes = [] }, probes }) {
      for (const node of nodes) {
        const init = node.launch?.init;
        if (init === undefined || !leaksTimers(node)) continue;
        const leaking = probes
          .filter(({ container }) => container.name === node.subject)
          .map(({ last }) => last)
          .filter(callsImageTimeout);
        const [first] = leaking;
        if (first === undefined) continue;
        const perDay = leaking.reduce(
          (sum, { parsed }) => sum + dayMs / parsed.probe.timings.periodMs,
          0,
        );
        const requests = leaking.flatMap((probe) => listReplacements(probe, node));
        const alternative =
          requests[0] && ` Or use a client with a limit of its own: ${requests[0].query}.`;
        yield {
          about: { name: node.subject },
          message: `BusyBox's timeout leaves a zombie after every probe, about ${Math.round(perDay)} a day, because lnd is PID 1 and reaps none`,
          advice: `Set ${init.setting}, so that orphans are reaped.${alternative ?? ""}`,
          position: locateTimeout(first),
          edits: init.edits ?? requests.map(({ edit }) => edit),
        };
      }
    },
  },
};

function callsImageTimeout({ role, script }: ProbeResults): boolean {
  if (script === undefined || (role !== "readiness" && role !== "liveness")) return false;
  const isCalled = script.runs.some(({ programs }) =>
    programs.some(({ name }) => name === "timeout"),
  );
  // A `timeout` outside /bin and /usr/bin is not the image's BusyBox.
  const customTimeout = /(?<!(?:^|[\s'"(;|&])(?:\/usr)?\/bin)\/timeout\b/;
  return isCalled && !customTimeout.test(script.text);
}

function listWrappedCalls({ commands }: ProbeResults) {
  return commands.flatMap((command) => {
    const { text, range, innerRange } = command;
    const match = matchTimeout(text?.text.slice(range[0], innerRange[0]) ?? "");
    if (match === null) return [];
    const from = range[0] + match.index;
    return [{ command, wrapper: [from, from + match[0].length] as const }];
  });
}

function locateTimeout(probe: ProbeResults) {
  const [call] = listWrappedCalls(probe);
  return probe.locate(call?.command, call?.wrapper);
}

/** Lists the calls that can be limited without `timeout`, each with its new text. */
function listReplacements(probe: ProbeResults, node: DeclaredNode) {
  return listWrappedCalls(probe)
    .flatMap(({ command }) => limitCall(command, node, probe) ?? [])
    .filter(({ query }) => matchTimeout(query) === null);
}
