import { getNodeBox, inflate, type Point } from "../../../src/develop/graph/geometry.ts";
import { abbreviate, type NodeView } from "../../../src/develop/network-view.ts";
import { type Attributes, make } from "../../dom/elements.ts";
import { drawControl, toRectAttributes } from "./draw-control.ts";

const maxNameLength = 10;
const maxLargeNameLength = 8;

/** Draws a node. `control` has the attributes that make it a button. */
export function drawNode(node: NodeView, center: Point, control: Attributes): Element {
  return make(
    "g",
    { class: "vertex", "data-state": node.status, "data-own": node.isOwn },
    ...drawControl(
      { box: inflate(getNodeBox(center), 4), tooltip: node.name, attributes: control },
      drawBox(center, abbreviate(node.name, maxNameLength), node.caption),
    ),
  );
}

/** Draws the app and its link to its node. `transport` is undefined until it has called that node. */
export function drawApp(app: Point, node: Point, transport: string | undefined): Element {
  const [from, to] = [getNodeBox(app), getNodeBox(node)];
  const isAbove = app.x === node.x;
  const d = isAbove ? `M${app.x} ${from.bottom}V${to.top}` : `M${from.right} ${app.y}H${to.left}`;
  const label = isAbove
    ? { x: app.x + 8, y: from.bottom + 19 }
    : { x: (app.x + node.x) / 2 - 2, y: app.y - 8, "text-anchor": "middle" };
  return make(
    "g",
    { class: "app", "data-connected": transport !== undefined },
    make("path", { class: "edge-line", d }),
    transport !== undefined && make("text", label, transport),
    ...drawBox(app, "your app", ""),
  );
}

function drawBox(center: Point, name: string, caption: string): readonly Element[] {
  const line = (style: string, offset: number, text: string) =>
    make("text", { class: style, x: center.x, y: center.y + offset }, text);
  const box = make("rect", { class: "vertex-box", ...toRectAttributes(getNodeBox(center)), rx: 8 });
  const style = name.length > maxLargeNameLength ? "name long" : "name";
  if (caption === "") return [box, line(style, 5, name)];
  return [box, line(style, -2, name), line("caption", 14, caption)];
}
