import type { PointsStatus } from "@leaderlab/lab";
import { duration, flag, toggle } from "../command-line/flag.ts";
import { UsageError } from "../command-line/usage-error.ts";
import type { LabCommand } from "./lab-command.ts";

/** Implements `leaderlab points`. */
export const pointsCommand: LabCommand = {
  about:
    "Lists the points that your app has passed, oldest first. A point is a moment at which `fail-at` can fail the leader. The list starts over with each `fail-at`.",
  flags: {},
  examples: [""],
  async run({ api, args }) {
    if (args.length > 0) throw new UsageError("expected no arguments");
    const status = await api.get<PointsStatus>("points");
    const { passed, armed, failedAt } = status;
    const lines = [
      ...passed.map((point) => (point === failedAt ? `${point}  (the leader failed here)` : point)),
      ...(passed.length === 0 ? ["your app has passed no point yet"] : []),
      ...(armed === null ? [] : [`${armed} is armed, and has not been reached`]),
    ];
    return { json: status, text: lines.join("\n") };
  },
};

const flags = {
  stop: toggle("Stops the leader gracefully, instead of killing it."),
  outage: flag({
    placeholder: "DURATION",
    help: "The least time for which no node serves. Default: 100ms.",
    read: duration,
  }),
};

/** Implements `leaderlab fail-at`. */
export const failAtCommand: LabCommand<typeof flags> = {
  form: "POINT",
  about: `Kills the leader once, when your app next reaches a point. The node then comes back as a standby.

\`leaderlab points\` lists the points that your app has passed. The POINT none disarms it.`,
  flags,
  examples: ["unpaid", "lost:SendPaymentV2:SUCCEEDED --stop"],
  async run({ api, args, flags: { stop, outage } }) {
    const [point, ...extraArgs] = args;
    if (point === undefined || extraArgs.length > 0)
      throw new UsageError(
        "expected one point, such as unpaid; `leaderlab points` lists your app's",
      );
    const body = point === "none" ? {} : { point, by: stop ? "stop" : "kill", outageMs: outage };
    const status = await api.post<PointsStatus>("points/fail-at", body);
    const text = `the leader will be ${stop ? "stopped" : "killed"} when your app reaches ${point}`;
    return { json: status, text: status.armed === null ? "no point is armed" : text };
  },
};
