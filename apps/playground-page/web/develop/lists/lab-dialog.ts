import { make, type PageChild, part, render } from "../../dom/elements.ts";
import { button } from "../controls.ts";

/** What a dialog shows. It is drawn again with the rest of the view. */
export interface DialogContent {
  readonly title: string;
  readonly hint: string;
  draw(): readonly PageChild[];
}

/** The modal dialog that holds the lists' forms, one at a time. */
export class LabDialog {
  #content: DialogContent | undefined;
  #element: HTMLDialogElement | undefined;

  open(content: DialogContent): void {
    this.#content = content;
    this.#element = part<HTMLDialogElement>("lab-dialog");
    this.#element.setAttribute("aria-label", content.title);
    render(this.#element, this.#drawContent(content));
    if (!this.#element.open) this.#element.showModal();
  }

  close(): void {
    this.#element?.close();
  }

  get isOpen(): boolean {
    return this.#element?.isConnected === true && this.#element.open;
  }

  draw(): Element {
    const content = this.isOpen ? this.#content : undefined;
    return make(
      "dialog",
      { "data-part": "lab-dialog", open: this.isOpen, "aria-label": content?.title },
      content && this.#drawContent(content),
    );
  }

  /** The Close button comes last, so that the first field gets the focus. */
  #drawContent(content: DialogContent): Element {
    return make(
      "div",
      { "data-key": content.title },
      make("div", {}, make("h2", {}, content.title), make("p", { class: "quiet" }, content.hint)),
      ...content.draw(),
      button("Close", () => this.close(), { class: "close" }),
    );
  }
}
