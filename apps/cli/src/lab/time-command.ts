import { UsageError } from "@leaderlab/options";
import { quoteInput } from "@leaderlab/text";
import { parseMs } from "../command-line/duration.ts";
import type { LabCommand } from "./lab-command.ts";

interface TimeReply {
  readonly mode: string;
  readonly speed: number;
}

/** Implements `leaderlab time`, which shows and controls the cluster's clock. */
export const timeCommand: LabCommand = {
  form: "[pause|resume|step|advance DURATION|speed X]",
  about: `Shows or controls the lab's clock.

  pause               Pauses the clock. Leases do not expire, but requests are still served.
  resume              Resumes the clock at its previous speed.
  step                Advances a paused clock to the next event, by at most two minutes.
  advance DURATION    Advances a paused clock, firing every timer that comes due.
  speed X             Runs the clock at X times real time (0 to 1000).`,
  flags: {},
  examples: ["pause", "advance 60s", "speed 10"],
  async run({ api, args }) {
    const body = buildRequest(args);
    const reply =
      body === undefined
        ? await api.get<TimeReply>("time")
        : await api.post<TimeReply>("time", body);
    const { mode, speed } = reply;
    const text =
      speed === 0 ? "time is stopped" : speed === 1 ? "real time" : `${speed} × real time`;
    return { json: { mode, speed }, text: describeMove(args) + text };
  },
};

function describeMove([action, duration]: readonly string[]): string {
  if (action === "advance") return `advanced the clock by ${duration}; `;
  return action === "step" ? "advanced the clock by one step; " : "";
}

function buildRequest(args: readonly string[]): object | undefined {
  const [action, value, ...extraArgs] = args;
  if (action === undefined) return undefined;
  const takesValue = action === "advance" || action === "speed";
  if (extraArgs.length === 0 && takesValue === (value !== undefined)) {
    if (action === "advance") return { action, ms: parseMs("advance", value ?? "") };
    if (action === "speed") return { action, speed: parseSpeed(value ?? "") };
    if (["pause", "resume", "step"].includes(action)) return { action };
  }
  throw new UsageError("expected pause, resume, step, advance DURATION, speed X, or no argument");
}

function parseSpeed(text: string): number {
  if (/^\d+(\.\d+)?$/.test(text)) return Number(text);
  throw new UsageError(`speed takes a number from 0 to 1000, not ${quoteInput(text)}`);
}
