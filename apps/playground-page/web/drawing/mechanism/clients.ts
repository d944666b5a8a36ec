import type { RouteView, ServiceBox } from "../../../src/mechanism/drawing/client-parts.ts";
import { make, type PageChild } from "../../dom/elements.ts";
import { markPart } from "./gauges.ts";

/** Draws the clients, a peer or the database. */
export function drawService(service: ServiceBox | undefined, className: string): PageChild {
  if (service === undefined) return undefined;
  return make(
    "div",
    markPart(service, `service-box ${className}`),
    make("strong", {}, service.title),
    make("span", {}, service.text),
  );
}

/** Draws the arrow between the clients and a node, with the node's probe below it. */
export function drawRoute({ request, probe }: RouteView): Element {
  return make(
    "div",
    { class: "route" },
    request
      ? make("div", markPart(request, "traffic"), make("span", {}, request.text))
      : make("div", { class: "traffic is-unused" }),
    probe && make("span", markPart(probe, "probe-result"), probe.text),
  );
}
