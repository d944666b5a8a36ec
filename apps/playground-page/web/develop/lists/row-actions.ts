import type { ActivityRow, RowAction } from "../../../src/develop/activity-rows.ts";
import { make, type PageChild } from "../../dom/elements.ts";
import { button } from "../controls.ts";
import { type LabModel, request } from "../lab-model.ts";

/** The actions that need another part of the view. */
export interface RowHandlers {
  pay(row: ActivityRow): Promise<void>;
  show(row: ActivityRow): void;
  openChannelTo(node: string): void;
}

const captions = { pay: "Pay", expire: "Expire", settle: "Settle", cancel: "Cancel", show: "Show" };

/** Runs the actions of the rows. Each row does one thing at a time. */
export class RowActions {
  readonly #model: LabModel;
  readonly #handlers: RowHandlers;
  readonly #busyKeys = new Set<string>();
  /** The last action that the lab refused. */
  #failure: { readonly key: string; readonly message: string } | undefined;
  #lastKey: string | undefined;

  constructor(model: LabModel, handlers: RowHandlers) {
    this.#model = model;
    this.#handlers = handlers;
  }

  /** The key of the row that the user last acted on. */
  get lastKey(): string | undefined {
    return this.#lastKey;
  }

  drawButtons(row: ActivityRow, actions = row.actions ?? []): readonly Element[] {
    return actions.map((action) =>
      button(getCaption(action), () => this.#run(action, row), {
        class: action.kind === "pay" || action.kind === "settle" ? "main" : undefined,
        "data-key": action.kind,
        "aria-disabled": this.#busyKeys.has(row.key) && "true",
        disabled: this.#model.problem !== "",
      }),
    );
  }

  /** Draws why the lab refused the row's last action, if it did. */
  drawFailure({ key }: ActivityRow): PageChild {
    return (
      this.#failure?.key === key &&
      make("p", { class: "refusal", role: "alert" }, this.#failure.message)
    );
  }

  async #run(action: RowAction, row: ActivityRow): Promise<void> {
    const { key } = row;
    if (this.#busyKeys.has(key)) return;
    this.#busyKeys.add(key);
    this.#failure = undefined;
    this.#lastKey = key;
    this.#model.invalidate();
    try {
      await this.#perform(action, row);
    } catch (error) {
      this.#failure = { key, message: (error as Error).message };
    }
    await this.#model.refresh();
    this.#busyKeys.delete(key);
    this.#model.invalidate();
  }

  #perform(action: RowAction, row: ActivityRow): unknown {
    switch (action.kind) {
      case "pay":
        return this.#handlers.pay(row);
      case "show":
        return this.#handlers.show(row);
      case "openChannel":
        return this.#handlers.openChannelTo(action.node);
      case "start":
        return request(`peers/${action.node}/start`, {});
      default:
        return request(`invoices/${action.kind}`, { invoice: action.invoice });
    }
  }
}

function getCaption(action: RowAction): string {
  if (!("node" in action)) return captions[action.kind];
  return action.kind === "start" ? `Start ${action.node}` : `Open a channel to ${action.node}`;
}
