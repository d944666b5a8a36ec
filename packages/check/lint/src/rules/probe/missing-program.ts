import { recommendedProbe } from "@leaderlab/lnd-timing";
import { adviseResponds, stateUrl } from "../advice.ts";
import type { CheckRule } from "../rule.ts";

const effects = {
  SERVER_ACTIVE: "fails even when lnd serves",
  "nothing-listening": "passes even when lnd is down",
} as const;

const discarded = {
  effect: "cannot start, so the kubelet never restarts the container",
  impact: { consequence: "no-recovery", uncertainty: { condition: "lnd hangs", kind: "expected" } },
} as const;

const ifReleaseLacks = (program: string) =>
  ({
    consequence: "no-recovery",
    uncertainty: { condition: `the image's release, which --lnd-version names, lacks ${program}` },
  }) as const;

/** PROBE004: the official lnd image has lncli, bash and jq, but few other tools. */
export const missingProgram: CheckRule = {
  id: "PROBE004",
  family: "probe",
  impact: { consequence: "no-recovery" },
  title: "a program that the image does not have",
  reason:
    "An exec probe runs inside the container. lnd's own image has lnd, lncli, bash, BusyBox and jq. It had curl from 0.12 to 0.20, and has wget instead since 0.21. A missing program makes the script exit with 127 in every state. Without a shell, the probe cannot start at all, and the kubelet discards its attempts.",
  advice: (probe) =>
    probe.picksLeader
      ? `Use a program that the image has: ${probe.commands.ready}.`
      : adviseResponds(probe),
  example: {
    wrong: `curl -s -k ${stateUrl} | grep -q SERVER_ACTIVE`,
    right: recommendedProbe.command,
  },
  // The virtual shell always has curl and jq, so the scenarios do not show this mistake.
  isUnsimulated: true,
  survivalDetail: "a script of its pods calls a program that the image lacks",
  check: {
    *probe({ probe }) {
      for (const { name, absence, isUncertain, wrongState } of probe.missingPrograms) {
        yield {
          message: `${probe.parsed.image} has ${absence}: the probe ${probe.isDiscarded ? discarded.effect : effects[wrongState]}`,
          states: probe.isDiscarded ? undefined : [wrongState],
          impact: probe.isDiscarded ? discarded.impact : undefined,
          ...(isUncertain && { impact: ifReleaseLacks(name) }),
          position: probe.locate(probe.commands.find((command) => command.name === name)),
        };
      }
    },
  },
};
