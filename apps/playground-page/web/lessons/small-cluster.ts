import type { DiagramLabels } from "../../src/lessons/lesson.ts";
import type { ProcessView, StoreView } from "../../src/scene/scene.ts";
import { viewMembers } from "../../src/view/member-view.ts";
import { type DisplayedState, type NodeAppearance, viewNodes } from "../../src/view/node-view.ts";
import { make } from "../dom/elements.ts";
import type { Player } from "../player/player.ts";

const maxProcesses = 3;
const keyIcon = "M10 8a4 4 0 1 0 0 .1M10 8h12v4M17 8v3";
const dotsIcon = "M7 8h.5M14 8h.5M21 8h.5";

/** Each appearance's icon, and its short caption for an lnd node. */
const styles: Readonly<
  Record<NodeAppearance, { readonly caption: string; readonly icon: string }>
> = {
  leads: { caption: "Leader", icon: keyIcon },
  failing: { caption: "Leader, failing", icon: keyIcon },
  keyless: { caption: "Leader, no key", icon: `${keyIcon}M5 15L19 1` },
  starting: { caption: "Taking over", icon: "M8 3l6 5-6 5M16 3l6 5-6 5" },
  waits: { caption: "Standby", icon: dotsIcon },
  stranded: { caption: "Standby, no key", icon: "M20 2v7M20 14v.5" },
  runs: { caption: "Starting", icon: dotsIcon },
  frozen: { caption: "Frozen", icon: "M14 2v12M21 2v12" },
  dead: { caption: "Down", icon: "M10 2l12 12M22 2L10 14" },
};

/** Draws the cluster for phones: a row of processes, and a row of etcd members with their values. */
export function drawSmallCluster(
  { state, cast, cursorMs }: Player,
  isGuessing: boolean,
  labels?: DiagramLabels,
): Element {
  const scene = cast?.scene(state, cursorMs, isGuessing);
  const processes =
    scene?.processes.map((process, index) => ({
      ...process,
      note: scene.keys?.rows[index]?.caption,
    })) ?? viewSmallNodes(state, isGuessing, labels);
  // A scene orders its members to keep links from crossing, but a phone draws no links.
  const stores =
    scene?.stores.toSorted((a, b) => a.name.localeCompare(b.name)) ??
    viewMembers(state).map((member) => ({ ...member, values: [] }));
  const hiddenCount = processes.length - maxProcesses;
  return make(
    "div",
    { class: "small-cluster" },
    make(
      "ul",
      { "aria-label": scene?.processesTitle ?? "Nodes" },
      ...processes.slice(0, maxProcesses).map(drawProcess),
    ),
    stores.length > 0 &&
      make("ul", { class: "of-etcd", "aria-label": "etcd members" }, ...stores.map(drawStore)),
    hiddenCount > 0 && make("p", { class: "quiet" }, `and ${hiddenCount} more`),
    !state.isEtcdRunning && processes.length > 0 && make("p", { class: "wrong" }, "etcd is down"),
  );
}

/** Returns the lnd nodes, each with the lesson's note or, while it starts up, its wallet state. */
function viewSmallNodes(
  state: DisplayedState,
  isGuessing: boolean,
  labels: DiagramLabels | undefined,
): readonly ProcessView[] {
  return viewNodes(state).map((node, index) => {
    // A question may ask for the wallet state.
    const walletState =
      node.appearance === "starting" && !isGuessing ? state.nodes[index]?.state : undefined;
    const note = labels?.notes?.[node.name] ?? walletState ?? undefined;
    return { ...node, caption: styles[node.appearance].caption, note };
  });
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
        make("path", { d: styles[appearance].icon }),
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
