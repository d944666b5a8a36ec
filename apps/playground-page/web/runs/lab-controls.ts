import { lndStates } from "@leaderlab/check/judge";
import { make, type PageChild } from "../dom/elements.ts";
import { select } from "./fault-form.ts";
import type { LiveSnapshot } from "./live-lab.ts";

/** Sends a request to the running lab's API. */
export type SendRequest = (method: string, path: string, body: object) => void;

const speeds = [0.1, 1, 2, 10, 100];

/** Draws the controls for the lab's clock, and for holding the selected node in a state. */
export function drawLabControls(
  { time, isOwnEtcd, nodes }: LiveSnapshot,
  selected: string,
  send: SendRequest,
): readonly PageChild[] {
  const node = nodes.find(({ name }) => name === selected);
  return [
    make("h3", {}, "Lab clock"),
    isOwnEtcd
      ? drawTime(time.speed, send)
      : make("p", { class: "quiet" }, "The clock can't be controlled with an external etcd."),
    node !== undefined && drawHold(selected, node.knobs.holdIn, send),
  ];
}

function drawTime(speed: number, send: SendRequest): PageChild {
  const isStopped = speed === 0;
  const button = (caption: string, body: object) =>
    make(
      "button",
      {
        type: "button",
        "data-key": `time ${caption}`,
        onclick: () => send("POST", "time", body),
      },
      caption,
    );
  const speedOptions = speeds.includes(speed) || isStopped ? speeds : [...speeds, speed];
  return make(
    "div",
    { class: "lab-time", "data-speed": speed },
    ...(isStopped
      ? [
          button("Resume", { action: "resume" }),
          button("Step to next event", { action: "step" }),
          button("+ 10 s", { action: "advance", ms: 10_000 }),
          button("+ 60 s", { action: "advance", ms: 60_000 }),
        ]
      : [button("Pause the clock", { action: "pause" })]),
    !isStopped &&
      select(
        "Speed",
        speedOptions.map((option) => [String(option), option === 1 ? "real" : `${option} ×`]),
        String(speed),
        ({ target }) => {
          const selectedSpeed = Number((target as HTMLSelectElement).value);
          send("POST", "time", { action: "speed", speed: selectedSpeed });
        },
      ),
  );
}

/**
 * Draws the control that holds a node in a wallet state. The last state is omitted, because nothing
 * follows it.
 */
function drawHold(name: string, holdIn: string | null, send: SendRequest): PageChild {
  const states = lndStates.filter((state) => state !== "SERVER_ACTIVE");
  return make(
    "div",
    { class: "lab-hold" },
    select(
      `Hold ${name} in`,
      [["", "don't hold"], ...states.map((state) => [state, state] as const)],
      holdIn ?? "",
      ({ target }) => {
        const { value } = target as HTMLSelectElement;
        const path = `nodes/${encodeURIComponent(name)}/knobs`;
        send("PATCH", path, { holdIn: value === "" ? null : value });
      },
    ),
  );
}
