import type { LabFaultName, PointsStatus } from "@leaderlab/lab-core";
import { UsageError } from "@leaderlab/options";
import { program } from "@leaderlab/text";
import { duration, flag } from "../command-line/flag.ts";
import type { LabCommand } from "./lab-command.ts";

/** Implements `leaderlab points`. */
export const pointsCommand: LabCommand = {
  about:
    "Lists the points that your app has passed: the moments in its traffic at which `fail-at` can inject a fault. The oldest comes first. The list starts over with each `fail-at`.",
  flags: {},
  examples: [""],
  async run({ api, args }) {
    if (args.length > 0) throw new UsageError("expected no arguments");
    const status = await api.get<PointsStatus>("points");
    const { passed, armed, failedAt } = status;
    const lines = [
      ...passed.map((point) =>
        point === failedAt ? `${point}  (the fault was injected here)` : point,
      ),
      ...(passed.length === 0 ? ["your app has passed no point yet"] : []),
      ...(armed === null ? [] : [`${armed} is armed, and has not been reached`]),
    ];
    return { json: status, text: lines.join("\n") };
  },
};

const flags = {
  outage: flag({
    placeholder: "DURATION",
    help: "The least time for which the fault lasts. Default: 100ms.",
    read: duration,
  }),
};

/** What each fault does. */
const effects = new Map(
  Object.entries({
    kill: "the leader will be killed",
    stop: "the leader will be stopped",
    disconnect: "the connection will break",
    reboot: "lnd will answer with the errors of a restart",
    stall: "the payment will be delayed",
    abort: "the payment call will end with an error",
    lapse: "blocks will pass until lnd cancels the held payment",
    outage: "the leader will be killed, and none will serve for at least 3.5 s",
  } satisfies Record<LabFaultName, string>),
);
const faultList = [...effects.keys()].join(", ");

/** Implements `leaderlab fail-at`. */
export const failAtCommand: LabCommand<typeof flags> = {
  form: "[FAULT] POINT",
  about: `Injects a fault once, when your app next reaches a point. By default it kills the leader, which comes back as a standby.

FAULT is one of ${faultList}. \`leaderlab points\` lists the points that your app has passed. The POINT none disarms it.`,
  flags,
  examples: ["unpaid", "stop lost:SendPaymentV2:SUCCEEDED", "stall in-flight --outage 30s"],
  async run({ api, args, flags: { outage } }) {
    // A sweep's report quotes the fault and the point as one argument.
    const words = args.flatMap((arg) => arg.trim().split(/\s+/));
    const [by = "kill", point] = words.length === 1 ? [undefined, ...words] : words;
    const effect = effects.get(by);
    if (effect === undefined || point === undefined || effects.has(point) || words.length > 2) {
      throw new UsageError(
        `expected one point, such as unpaid; \`${program} points\` lists your app's. A fault may come before it: ${faultList}`,
      );
    }
    const body = point === "none" ? {} : { point, by, outageMs: outage };
    const status = await api.post<PointsStatus>("points/fail-at", body);
    const text = `${effect} when your app reaches ${point}`;
    return { json: status, text: status.armed === null ? "no point is armed" : text };
  },
};
