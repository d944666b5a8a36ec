import type { ClusterState } from "@leaderlab/cluster/state";
import type { ProcessView, Scene } from "../../src/scene/scene.ts";
import { layOutScene, type SceneLayout } from "../../src/scene/scene-layout.ts";
import type { Box } from "../../src/view/cluster-layout.ts";
import { viewMemberLinks } from "../../src/view/member-links.ts";
import { viewMembers } from "../../src/view/member-view.ts";
import { buttonAttributes } from "../dom/button-attributes.ts";
import { make, type PageChild, render } from "../dom/elements.ts";
import { drawBox } from "./draw-box.ts";
import { drawHatchPattern } from "./drawing.ts";
import { drawKeyBox } from "./key-box.ts";
import { drawCross, drawScissors, type Point } from "./link-icons.ts";
import { drawMember, drawMemberLink, type MemberDrawingOptions } from "./member-drawing.ts";
import { drawProcess } from "./process-box.ts";

type Line = readonly [start: Point, end: Point];

/** Draws any processes, the members or backend that they talk to, and their keys. */
export function drawScene(
  svg: SVGSVGElement,
  scene: Scene,
  state: ClusterState,
  options: MemberDrawingOptions,
): void {
  const layout = layOutScene(scene, options.isNarrow);
  const boxes = new Map<string, Box>([
    ...scene.stores.map(({ name }, index) => [name, layout.stores[index] as Box] as const),
    ...scene.processes.map(({ name }, index) => [name, layout.processes[index] as Box] as const),
  ]);
  const lineBetween = (from: string, to: string): Line | undefined => {
    const [start, end] = [boxes.get(from), boxes.get(to)];
    return start && end && connect(start, end);
  };
  const memberLinks = viewMemberLinks(state, viewMembers(state)).map((link) => {
    const line = lineBetween(...link.ends);
    return line && drawMemberLink(link, { d: toPath(line), middle: midpoint(line) }, options);
  });
  const processLinks = scene.processes.map((process, index) => {
    const target = boxes.get(process.member ?? "") ?? layout.keys[index];
    const end = scene.stores.length === 0 || process.member ? target : layout.stores[0];
    return end && drawLink(process, connect(layout.processes[index] as Box, end), options);
  });
  svg.setAttribute("viewBox", `0 0 ${layout.width} ${layout.height}`);
  render(
    svg,
    drawHatchPattern(),
    make("rect", { ...layout.background, rx: 10, class: "etcd-ground" }),
    make("g", { class: "captions" }, ...drawCaptions(scene, layout, options)),
    make("g", {}, ...drawWork(scene, layout), ...processLinks, ...memberLinks),
    ...scene.processes.map((process, index) =>
      drawProcess(process, layout.processes[index] as Box, options),
    ),
    ...scene.stores.map((store, index) => drawMember(store, layout.stores[index] as Box, options)),
    make(
      "g",
      {},
      ...(scene.keys?.rows ?? []).map(
        (key, index) => key && drawKeyBox(key, layout.keys[index] as Box),
      ),
    ),
  );
}

/** Returns a line between the facing edges of two boxes. */
function connect(from: Box, to: Box): Line {
  if (from.x > to.x || (from.x === to.x && from.y > to.y)) {
    const [start, end] = connect(to, from);
    return [end, start];
  }
  if (from.x === to.x) {
    const x = from.x + from.width / 4;
    return [
      { x, y: from.y + from.height },
      { x, y: to.y },
    ];
  }
  const start = { x: from.x + from.width, y: from.y + from.height / 2 };
  // Keep the line level where possible, and otherwise end it near the closest corner.
  const y = Math.min(Math.max(start.y, to.y + 20), to.y + to.height - 20);
  return [start, { x: to.x, y }];
}

function midpoint([start, end]: Line): Point {
  return { x: (start.x + end.x) / 2, y: (start.y + end.y) / 2 };
}

function toPath([start, end]: Line): string {
  return `M${start.x} ${start.y}L${end.x} ${end.y}`;
}

function drawLink(
  { name, appearance, isPartitioned, hasNoLink }: ProcessView,
  line: Line,
  options: MemberDrawingOptions,
): Element {
  const { onLink, isNarrow } = options;
  const canAct = options.canAct && !hasNoLink;
  const link = `${name}:etcd`;
  const middle = midpoint(line);
  const button = {
    ...buttonAttributes(() => onLink(link, isPartitioned)),
    "aria-label": `${isPartitioned ? "partitioned: heal" : "Partition"} the link between ${name} and etcd`,
    "data-link": link,
  };
  const isSilent = appearance === "dead" || (hasNoLink && appearance === "stranded");
  const wire = isPartitioned ? "wire cut" : isSilent ? "wire dead" : "wire";
  const label = {
    x: middle.x,
    y: middle.y - 20,
    "text-anchor": "middle",
    class: "bad small strong",
  };
  return make(
    "g",
    { ...(canAct && button), class: canAct ? "link" : "link idle", "data-key": `link ${link}` },
    make("circle", { cx: middle.x, cy: middle.y, r: 22, class: "target" }),
    make("path", { d: toPath(line), class: wire }),
    isPartitioned && make("circle", { cx: middle.x, cy: middle.y, r: 16, class: "gap outside" }),
    isPartitioned ? drawCross(middle) : canAct && drawScissors(middle),
    isPartitioned && !isNarrow && make("text", label, "partitioned"),
  );
}

/** Draws the shared work, with an arrow from each process that is doing it. */
function drawWork({ work, processes }: Scene, layout: SceneLayout): readonly PageChild[] {
  const box = layout.work;
  if (work === undefined || box === undefined) return [];
  const arrows = processes.map(({ appearance }, index) => {
    if (appearance !== "leads" && appearance !== "keyless") return undefined;
    const from = layout.processes[index] as Box;
    const y = box.y + ((index + 0.5) * box.height) / processes.length;
    const tipX = box.x + box.width;
    const sourceY = from.y + from.height / 2;
    const d = `M${from.x} ${sourceY}C${from.x - 50} ${sourceY} ${tipX + 60} ${y} ${tipX + 12} ${y}`;
    return make(
      "g",
      { class: appearance === "keyless" && "intruder" },
      make("path", { d, class: "way used" }),
      make("path", { d: `M${tipX} ${y}l16 -8v16z`, class: "arrow" }),
    );
  });
  const shared = drawBox(box, box.width, ["the job", work.caption]);
  return [...arrows, make("g", { class: work.isProblem && "conflict" }, shared)];
}

function drawCaptions(
  { processesTitle, storesTitle, keys, status, stores }: Scene,
  layout: SceneLayout,
  { isNarrow }: MemberDrawingOptions,
): readonly PageChild[] {
  const heading = (boxes: readonly Box[], text: string) => {
    if (boxes.length === 0) return undefined;
    const left = Math.min(...boxes.map(({ x }) => x));
    const right = Math.max(...boxes.map(({ x, width }) => x + width));
    return make(
      "text",
      { x: (left + right) / 2, y: 16, "text-anchor": "middle", class: "quiet" },
      text,
    );
  };
  const lines = (isNarrow ? status?.sentence : status && [status.sentence.join(" ")]) ?? [];
  const y = layout.height - (isNarrow ? 34 : 16);
  const x = isNarrow ? 2 : layout.background.x + 14;
  return [
    heading(layout.processes, processesTitle),
    heading(layout.stores, storesTitle),
    keys && (!isNarrow || stores.length === 0) && heading(layout.keys, keys.title),
    ...lines.map((line, index) =>
      make(
        "text",
        { x, y: y + 20 * index, class: status?.isProblem ? "etcd-works bad" : "etcd-works" },
        line,
      ),
    ),
  ];
}
