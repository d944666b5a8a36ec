import type { LabCall } from "@leaderlab/cluster";
import { describeConnection } from "../../../src/develop/connection.ts";
import { describeStatus, hasFailed, summarizeCall } from "../../../src/develop/describe-call.ts";
import { formatAge, formatElapsed } from "../../../src/develop/format.ts";
import { make, type PageChild } from "../../dom/elements.ts";
import { button, segmented } from "../controls.ts";
import type { LabModel } from "../lab-model.ts";

const columns = ["When", "Method", "Details", "Status", "Duration"];

/** The list of the app's latest calls. Its rows stay in place while it has the focus. */
export class CallsTable {
  readonly #model: LabModel;
  #filter: "all" | "errors" = "all";
  #expandedId: number | undefined;
  /** The calls as last drawn, newest first. */
  #shown: readonly LabCall[] = [];

  constructor(model: LabModel) {
    this.#model = model;
  }

  draw(nowMs: number): Element {
    const { calls, invalidate } = this.#model;
    const isFocused = document.activeElement?.closest("table.calls") != null;
    const latest = new Map(calls.map((call) => [call.id, call]));
    this.#shown = isFocused
      ? this.#shown.map((call) => latest.get(call.id) ?? call)
      : calls.toReversed();
    const newCount = calls.filter(({ id }) => id > (this.#shown[0]?.id ?? 0)).length;
    const errors = this.#shown.filter(hasFailed);
    const rows = this.#filter === "all" ? this.#shown : errors;
    const filters = [
      ["all", `All ${this.#shown.length}`],
      ["errors", `Errors ${errors.length}`],
    ] as const;
    const hasSeveralNodes = new Set(this.#shown.map(({ node }) => node)).size > 1;
    const showNew = () => {
      (document.activeElement as HTMLElement | null)?.blur();
      invalidate();
    };
    return make(
      "div",
      {},
      make(
        "div",
        { class: "call-filter" },
        make("p", { class: "quiet" }, "Select a call to see its request and response."),
        make("span", {}, newCount > 0 && button(`Show ${newCount} new`, showNew)),
        segmented("Filter", filters, this.#filter, (filter) => {
          this.#filter = filter;
          invalidate();
        }),
      ),
      rows.length === 0
        ? make(
            "p",
            { class: "quiet empty" },
            this.#filter === "all" ? "No calls yet." : "No errors.",
          )
        : make(
            "table",
            { class: "calls" },
            make(
              "thead",
              {},
              make("tr", {}, ...columns.map((name) => make("th", { scope: "col" }, name))),
            ),
            ...rows.map((call) => this.#drawCall(call, nowMs, hasSeveralNodes)),
          ),
    );
  }

  /** Draws a call as its own row group, so that expanding it does not displace the other rows. */
  #drawCall(call: LabCall, nowMs: number, showsNode: boolean): Element {
    const isExpanded = call.id === this.#expandedId;
    const toggle = ({ currentTarget }: Event) => {
      const group = (currentTarget as Element).closest("tbody");
      this.#expandedId = isExpanded ? undefined : call.id;
      this.#model.invalidate();
      // The view is redrawn earlier in the same frame.
      if (!isExpanded) requestAnimationFrame(() => group?.scrollIntoView({ block: "nearest" }));
    };
    const connections = this.#model.connections?.nodes ?? [];
    const callee = connections.find(({ name }) => name === call.node);
    const nodeName = callee ? describeConnection(callee, connections) : call.node;
    const style = hasFailed(call) ? "failed" : call.notice === null ? "" : "flagged";
    const cell = (name: string, ...content: readonly PageChild[]) =>
      make("td", { class: name }, ...content);
    return make(
      "tbody",
      { class: style, "data-key": call.id },
      make(
        "tr",
        { onclick: toggle },
        cell("when", formatAge(nowMs - call.unixMs)),
        cell(
          "method",
          make("button", { type: "button", "aria-expanded": String(isExpanded) }, call.method),
          showsNode && make("span", { class: "quiet" }, ` ${nodeName}`),
        ),
        cell("details", summarizeCall(call)),
        cell("status", describeStatus(call)),
        cell("duration", formatElapsed(call.durationMs)),
      ),
      isExpanded &&
        make(
          "tr",
          { class: "expanded" },
          make("td", { colspan: columns.length }, ...drawMessages(call, nodeName)),
        ),
    );
  }
}

function drawMessages(call: LabCall, nodeName: string): readonly PageChild[] {
  const message = (title: string, content: string) =>
    make(
      "div",
      {},
      make("h3", {}, title),
      make("pre", { tabindex: 0, role: "region", "aria-label": title }, content),
    );
  const toText = (json: object | null) =>
    json === null ? "None" : JSON.stringify(json, undefined, 2);
  const responseTitle = call.responses > 1 ? `Latest of ${call.responses} responses` : "Response";
  const transport = call.transport === "rest" ? "REST" : "gRPC";
  const truncation = call.isTruncated ? " Long lists and values are cut short." : "";
  return [
    make(
      "p",
      { class: "quiet" },
      `To ${nodeName} over ${transport}. Bytes are shown in hex.${truncation}`,
    ),
    call.error !== null && make("p", {}, `${call.status}: ${call.error}`),
    make(
      "div",
      { class: "messages" },
      message("Request", toText(call.request)),
      message(responseTitle, toText(call.response)),
    ),
  ];
}
