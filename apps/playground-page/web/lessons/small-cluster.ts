import type { ProcessView, StoreView } from "../../src/scene/scene.ts";
import type { NodeAppearance } from "../../src/view/node-view.ts";
import { make } from "../dom/elements.ts";
import { drawMechanism } from "../drawing/mechanism.ts";
import type { QuestionSession } from "./question-session.ts";

const maxProcesses = 3;
const keyIcon = "M10 8a4 4 0 1 0 0 .1M10 8h12v4M17 8v3";
const dotsIcon = "M7 8h.5M14 8h.5M21 8h.5";

const icons: Readonly<Record<NodeAppearance, string>> = {
  leads: keyIcon,
  failing: keyIcon,
  keyless: `${keyIcon}M5 15L19 1`,
  starting: "M8 3l6 5-6 5M16 3l6 5-6 5",
  waits: dotsIcon,
  stranded: "M20 2v7M20 14v.5",
  runs: dotsIcon,
  frozen: "M14 2v12M21 2v12",
  dead: "M10 2l12 12M22 2L10 14",
};

/** Draws a run for phones: its lnd nodes, or a row of etcd's clients and a row of members. */
export function drawSmallCluster(session: QuestionSession): Element {
  const { player, shows, parts = [], displayedRun } = session;
  const { state, cast, cursorMs } = player;
  const isGuessing = session.phase === "guess";
  const scene = cast?.scene(state, cursorMs, isGuessing);
  if (scene === undefined) {
    const drawing = drawMechanism(player, {
      parts,
      shows,
      isGuessing,
      labels: displayedRun?.labels,
    });
    return make("div", { class: "small-mechanism" }, drawing);
  }
  const processes = scene.processes.map((process, index) => ({
    ...process,
    note: scene.keys?.rows[index]?.caption,
  }));
  // A scene orders its members to keep links from crossing, but a phone draws no links.
  const stores = scene.stores.toSorted((a, b) => a.name.localeCompare(b.name));
  const hiddenCount = processes.length - maxProcesses;
  return make(
    "div",
    { class: "small-cluster" },
    make(
      "ul",
      { "aria-label": scene.processesTitle },
      ...processes.slice(0, maxProcesses).map(drawProcess),
    ),
    stores.length > 0 &&
      make("ul", { class: "of-etcd", "aria-label": "etcd members" }, ...stores.map(drawStore)),
    hiddenCount > 0 && make("p", { class: "quiet" }, `and ${hiddenCount} more`),
    !state.isEtcdRunning && processes.length > 0 && make("p", { class: "wrong" }, "etcd is down"),
  );
}

function drawProcess({ name, appearance, caption, note, isPartitioned }: ProcessView): Element {
  return make(
    "li",
    { "data-small": appearance, "data-name": name },
    make("strong", {}, name),
    appearance !== "idle" &&
      make(
        "svg",
        { viewBox: "0 0 24 16", "aria-hidden": "true" },
        make("path", { d: icons[appearance] }),
      ),
    make("span", {}, caption),
    (isPartitioned || note !== undefined) && make("span", {}, note ?? "partitioned"),
  );
}

function drawStore({ name, appearance, caption, values }: StoreView): Element {
  return make(
    "li",
    { "data-small": appearance },
    make("strong", {}, name),
    make("span", {}, appearance === "leads" ? "etcd leader" : caption),
    ...values.map(({ text, isStale }) =>
      make("span", { class: isStale ? "value wrong" : "value" }, text),
    ),
  );
}
