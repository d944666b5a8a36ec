import type { Connections, NodeConnection } from "../../../src/develop/connection.ts";
import type { NetworkView } from "../../../src/develop/network-view.ts";
import { make, type PageChild } from "../../dom/elements.ts";
import type { ConnectPanel } from "../connect-panel.ts";
import { button, drawResult } from "../controls.ts";
import { CardAction, type LabModel } from "../lab-model.ts";
import { findInGraph, type Selection, toKey } from "../selection.ts";
import { drawChannelDetails, drawHeading, drawNodeDetails } from "./details.ts";
import { createForm, type PanelForm } from "./forms.ts";
import type { FormRequest, PanelContext } from "./panel-context.ts";

/** The screens on which the panel is a bottom sheet. develop-panel.css has the same query. */
const sheetQuery = "(max-width: 1099px)";

/** The Develop view's panel: connection details, the selected node or channel, or a form. */
export class SidePanel {
  readonly #model: LabModel;
  readonly #connect: ConnectPanel;
  #action: CardAction;
  #view: NetworkView = { nodes: [], channels: [] };
  #selection: Selection | undefined;
  #form: PanelForm | undefined;
  /** What the user has asked to see. Undefined until then, and after the sheet is closed. */
  #chosen: "connection" | "selection" | undefined;
  #needsFocus = false;

  constructor(model: LabModel, connect: ConnectPanel) {
    this.#model = model;
    this.#connect = connect;
    this.#action = new CardAction(model);
  }

  /** What the panel shows. Left alone, it shows how to connect until the app's first call. */
  get #content(): "connection" | "selection" | "nothing" {
    if (this.#chosen !== undefined) return this.#chosen;
    if (matchMedia(sheetQuery).matches) return "nothing";
    return this.#model.calls.length > 0 ? "selection" : "connection";
  }

  /** Returns what the panel describes. The app's node stands in for a selection that is gone. */
  getSelection({ nodes, channels }: NetworkView): Selection | undefined {
    if (this.#content !== "selection") return undefined;
    const { kind, id } = this.#selection ?? {};
    const exists =
      kind === "node"
        ? nodes.some(({ name }) => name === id)
        : channels.some(({ channelPoint }) => channelPoint === id);
    return exists ? this.#selection : nodes[0] && { kind: "node", id: nodes[0].name };
  }

  select(selection: Selection): void {
    this.#selection = selection;
    this.#show("selection");
  }

  showForm(request: FormRequest): void {
    this.#show("selection", createForm(request, this.#view));
  }

  /** Moves the focus to new contents. Call this after each drawing has reached the document. */
  afterDraw(): void {
    if (!this.#needsFocus) return;
    this.#needsFocus = false;
    document.querySelector(".inspector .contents")?.scrollTo(0, 0);
    const selection = this.getSelection(this.#view);
    // The sheet may have opened on top of the selection.
    if (selection && !this.#form) findInGraph(selection)?.scrollIntoView({ block: "nearest" });
    this.focus();
  }

  focus(): void {
    document.querySelector<HTMLElement>(".inspector .contents h2")?.focus({ preventScroll: true });
  }

  #show(chosen: "connection" | "selection" | undefined, form?: PanelForm): void {
    this.#chosen = chosen;
    this.#form = form;
    // A command that is still running keeps its place, so that its result is not lost.
    if (!this.#action.isBusy) this.#action = new CardAction(this.#model);
    this.#needsFocus = chosen !== undefined;
    this.#model.invalidate();
  }

  /** Closes the sheet, and returns the focus to the graph. */
  #leave(): void {
    const selection = this.getSelection(this.#view);
    if (matchMedia(sheetQuery).matches) this.#show(undefined);
    const toggle = document.querySelector<HTMLElement>(".inspector [aria-expanded]");
    ((selection && findInGraph(selection)) ?? toggle)?.focus();
  }

  draw(view: NetworkView, connections: Connections, node: NodeConnection): Element {
    this.#view = view;
    const content = this.#content;
    const isSheet = matchMedia(sheetQuery).matches;
    const toggleDetails = () =>
      this.#show(content !== "connection" ? "connection" : isSheet ? undefined : "selection");
    const onkeydown = (event: Event) => {
      if ((event as KeyboardEvent).key !== "Escape") return;
      if (this.#form === undefined) this.#leave();
      else this.#show("selection");
    };
    return make(
      "section",
      { class: "inspector", "aria-label": "Details", "data-content": content, onkeydown },
      this.#connect.drawSummary(connections, node, content === "connection", toggleDetails),
      make(
        "div",
        // While the lab is offline, no control is left by which the keyboard could scroll.
        { class: "contents", tabindex: this.#model.problem === "" ? undefined : 0 },
        content === "connection" && this.#connect.drawDetails(connections, node),
        content === "selection" && this.#drawSelection(connections),
      ),
      make(
        "footer",
        {},
        drawResult(this.#action),
        isSheet
          ? content !== "nothing" && button("Done", () => this.#leave())
          : make("p", { class: "quiet" }, "Select a node or a channel to see it here."),
      ),
    );
  }

  #drawSelection({ height }: Connections): Element {
    const view = this.#view;
    const context: PanelContext = {
      view,
      hasChain: height !== null,
      select: (selection) => this.select(selection),
      showForm: (request) => this.showForm(request),
      run: (command) => void this.#action.run(command),
    };
    const selection = this.getSelection(view);
    const node = view.nodes.find(({ name }) => selection?.kind === "node" && name === selection.id);
    const channel = view.channels.find(({ channelPoint }) => channelPoint === selection?.id);
    const children: readonly PageChild[] = this.#form
      ? [this.#drawForm(this.#form)]
      : node
        ? drawNodeDetails(node, context)
        : channel
          ? drawChannelDetails(channel, context)
          : [];
    const key = this.#form?.title ?? (selection && toKey(selection));
    return make("fieldset", { "data-key": key, disabled: this.#model.problem !== "" }, ...children);
  }

  #drawForm(form: PanelForm): Element {
    const onsubmit = (event: Event) => {
      event.preventDefault();
      void this.#action.run(async () => {
        const confirmation = await form.submit();
        await this.#model.refresh();
        if (this.#form !== form) return confirmation;
        const id = form.getResult?.();
        if (id !== undefined) this.#selection = { kind: "node", id };
        this.#show("selection");
        return confirmation;
      });
    };
    return make(
      "form",
      { onsubmit },
      drawHeading(form.title, form.hint),
      ...form.drawFields(this.#view),
      make(
        "div",
        { class: "row actions" },
        make("button", { type: "submit", class: "main" }, form.verb),
        button("Cancel", () => this.#show("selection")),
      ),
    );
  }
}
