import { parseMs } from "../command-line/duration.ts";
import { UsageError } from "../command-line/usage-error.ts";
import type { LabVerb } from "./lab-verb.ts";

interface TimeReply {
  readonly mode: string;
  readonly speed: number;
}

/** `leaderlab time`: shows and controls the cluster's time. */
export const timeVerb: LabVerb = {
  form: "[pause|resume|step|advance DURATION|speed X]",
  about: `Shows how time runs in a running playground, or controls it.

  pause               Stops time: leases do not expire, requests are answered.
  resume              It continues, as fast as before.
  step                While it is stopped: advances to the next event, or by two minutes.
  advance DURATION    While it is stopped: advances it, with everything that happens on the way.
  speed X             X times as fast as this machine's, from 0 to 1000.`,
  flags: {},
  examples: ["pause", "advance 60s", "speed 10"],
  async run({ api, words }) {
    const body = bodyOf(words);
    const reply =
      body === undefined
        ? await api.get<TimeReply>("time")
        : await api.post<TimeReply>("time", body);
    const { mode, speed } = reply;
    const text =
      speed === 0 ? "time is stopped" : speed === 1 ? "real time" : `${speed} × real time`;
    return { json: { mode, speed }, text };
  },
};

function bodyOf(words: readonly string[]): object | undefined {
  const [action, value, ...more] = words;
  if (action === undefined) return undefined;
  const takesValue = action === "advance" || action === "speed";
  if (more.length === 0 && takesValue === (value !== undefined)) {
    if (action === "advance") return { action, ms: parseMs("advance", value ?? "") };
    if (action === "speed") return { action, speed: speedOf(value ?? "") };
    if (["pause", "resume", "step"].includes(action)) return { action };
  }
  throw new UsageError("expected pause, resume, step, advance DURATION, speed X, or no argument");
}

function speedOf(text: string): number {
  if (/^\d+(\.\d+)?$/.test(text)) return Number(text);
  throw new UsageError(`speed takes a number from 0 to 1000, not "${text}"`);
}
