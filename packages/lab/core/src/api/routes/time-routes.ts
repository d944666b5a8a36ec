import type { TimeControl } from "@leaderlab/cluster-core";
import { quoteValue } from "@leaderlab/text";
import * as z from "zod";
import { invalid } from "../../messages/refusals.ts";
import { ref } from "../schemas/schemas.ts";
import { route } from "./route.ts";

/** The maximum that one request can advance the clock: one day. */
const maxAdvanceMs = 86_400_000;
const maxSpeed = 1000;

/** A number that is validated only by the action that uses it. */
const argument = z.unknown().optional().meta({ type: "number" });

/** The routes that control the cluster's clock. */
export const timeRoutes = [
  route("GET /api/time", {
    summary: "The mode and speed of the cluster's clock.",
    reply: ref("Time"),
    handle: ({ cluster }) => describeTime(cluster.time),
  }),
  route("POST /api/time", {
    summary: "Pauses, resumes, advances or speeds up time.",
    body: z.object({
      action: z.enum(["pause", "resume", "step", "advance", "speed"]),
      ms: argument.describe("With advance."),
      speed: argument.describe(`With speed: from 0 to ${maxSpeed}.`),
    }),
    bodyName: "TimeAction",
    reply: ref("Time"),
    errors: [409],
    async handle({ cluster, lab }, { action, ms, speed }) {
      const { time } = lab ?? cluster;
      if (action === "advance") await time.advance(requireInRange("ms", ms, maxAdvanceMs));
      else if (action === "speed") time.setSpeed(requireInRange("speed", speed, maxSpeed));
      else await time[action]();
      return describeTime(time);
    },
  }),
];

function describeTime({ mode, speed }: TimeControl) {
  return { mode, speed };
}

function requireInRange(name: string, value: unknown, max: number): number {
  if (typeof value === "number" && value >= 0 && value <= max) return value;
  throw invalid(`${name} is ${quoteValue(value)}; expected 0 to ${max}`);
}
