import { make, type PageChild } from "../../dom/elements.ts";
import { type Choice, drawResult, formRow, selectField } from "../controls.ts";
import { CardAction, type LabModel, request } from "../lab-model.ts";
import type { DialogContent } from "./lab-dialog.ts";

const reasons: readonly Choice<string>[] = [
  ["no_route", "finds no route"],
  ["insufficient_balance", "has an insufficient balance"],
  ["timeout", "times out"],
  ["incorrect_payment_details", "is rejected by its payee"],
  ["error", "fails with an unexpected error"],
  ["stuck", "gets stuck until you settle or cancel it"],
];

/** The form that makes the lab's next payment fail. */
export class FailureForm implements DialogContent {
  readonly title = "Fail the next payment";
  readonly hint = "Test your app’s error handling. It applies once, to whichever node pays next.";
  readonly #action: CardAction;
  readonly #onDone: () => void;
  #reason = "no_route";

  constructor(model: LabModel, onDone: () => void) {
    this.#action = new CardAction(model);
    this.#onDone = onDone;
  }

  draw(): readonly PageChild[] {
    const arm = async () => {
      await request("payments/fail-next", { reason: this.#reason });
      this.#onDone();
      return "";
    };
    return [
      formRow(
        () => this.#action.run(arm),
        selectField("The next payment", reasons, this.#reason, (reason) => {
          this.#reason = reason;
        }),
        make("button", { type: "submit", class: "main" }, "Make it fail"),
      ),
      drawResult(this.#action),
    ];
  }
}
