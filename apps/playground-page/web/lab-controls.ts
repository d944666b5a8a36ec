import { lndStates } from "@leaderlab/check/judge";
import { select } from "./break-form.ts";
import { make, type PageChild } from "./elements.ts";
import type { LiveSnapshot } from "./live-lab.ts";

/** What can be done to a running cluster besides breaking it: a method, a path and a body of its API. */
export type AskLab = (method: string, path: string, body: object) => void;

const speeds = [0.1, 1, 2, 10, 100];

/** The cluster's time, and the state in which the selected node is held. */
export function drawLabControls(
  { time, isOwnEtcd, nodes }: LiveSnapshot,
  selected: string,
  ask: AskLab,
): readonly PageChild[] {
  const node = nodes.find(({ name }) => name === selected);
  return [
    make("h3", {}, "Time in the lab"),
    isOwnEtcd
      ? drawTime(time.speed, ask)
      : make("p", { class: "quiet" }, "Real time: the leases of this etcd run by themselves."),
    node !== undefined && drawHold(selected, node.knobs.holdIn, ask),
  ];
}

function drawTime(speed: number, ask: AskLab): PageChild {
  const isStopped = speed === 0;
  const button = (words: string, body: object) =>
    make(
      "button",
      {
        type: "button",
        "data-key": `time ${words}`,
        onclick: () => ask("POST", "time", body),
      },
      words,
    );
  const known = speeds.includes(speed) || isStopped ? speeds : [...speeds, speed];
  return make(
    "div",
    { class: "lab-time", "data-speed": speed },
    ...(isStopped
      ? [
          button("Let it run", { action: "resume" }),
          button("To the next event", { action: "step" }),
          button("+ 10 s", { action: "advance", ms: 10_000 }),
          button("+ 60 s", { action: "advance", ms: 60_000 }),
        ]
      : [button("Stop time", { action: "pause" })]),
    !isStopped &&
      select(
        "Speed",
        known.map((one) => [String(one), one === 1 ? "real" : `${one} ×`]),
        String(speed),
        ({ target }) => {
          const chosen = Number((target as HTMLSelectElement).value);
          ask("POST", "time", { action: "speed", speed: chosen });
        },
      ),
  );
}

/** A node goes no further than the state in which it is held; the last state has no next one. */
function drawHold(name: string, holdIn: string | null, ask: AskLab): PageChild {
  const states = lndStates.filter((state) => state !== "SERVER_ACTIVE");
  return make(
    "div",
    { class: "lab-hold" },
    select(
      `Hold ${name} in`,
      [["", "no state"], ...states.map((state) => [state, state] as const)],
      holdIn ?? "",
      ({ target }) => {
        const { value } = target as HTMLSelectElement;
        const path = `nodes/${encodeURIComponent(name)}/knobs`;
        ask("PATCH", path, { holdIn: value === "" ? null : value });
      },
    ),
  );
}
