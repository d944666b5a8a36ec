import { readFileSync } from "node:fs";
import type { RecordedEvent, Run } from "./recordings.ts";

/** How long the polling went on after etcd's restart, in seconds. */
const afterOutage = 190;

/**
 * Returns the runs in three-leaders/polls.txt. Each line of a run has the nodes' states and the
 * election keys at one poll, so every event has the time of the first poll that showed it. The
 * standbys are named in the order of their keys, as in a simulation.
 */
export function readPolls(): readonly Run[] {
  const text = readFileSync(new URL("three-leaders/polls.txt", import.meta.url), "utf8");
  return text.trim().split("\n\n").map(parseRun);
}

function parseRun(text: string): Run {
  const polls = [...text.matchAll(/^ *([\d.]+) s +(.*?) +keys: (.*)$/gm)].map(
    ([, t, states = "", keys = ""]) => ({ t: Number(t), states: states.split(/ +/), keys }),
  );
  const [first, restart] = polls;
  if (first === undefined || restart === undefined) throw new Error(`Too few polls in:\n${text}`);
  const order = restart.keys.split(" ");
  const rename = (name: string) => `lnd-${order.indexOf(name) + 1}`;
  const events: RecordedEvent[] = [
    { t: first.t, kind: "step", step: "kill etcd" },
    { t: restart.t, kind: "step", step: "start etcd" },
  ];
  for (const [index, { t, states, keys }] of polls.slice(1).entries()) {
    for (const [position, state] of states.entries()) {
      const before = polls[index]?.states[position];
      const node = rename(`lnd-${position + 1}`);
      if (state === before) continue;
      if (state === "down") events.push({ t, kind: "exited", node });
      else if (before === "down") events.push({ t, kind: "started", node });
      else if (before === "WAITING_TO_START") events.push({ t, kind: "elected", node });
      events.push({ t, kind: "state", node, state });
    }
    events.push({ t, kind: "keys", nodes: keys.split(" ").map(rename) });
  }
  return [...events, { t: Number(/--down (\d+)/.exec(text)?.[1]) + afterOutage, kind: "end" }];
}
