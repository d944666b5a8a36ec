import { breakdowns, exampleNight, type Night } from "../../src/night/night.ts";
import type { NightProgress } from "../../src/night/night-report.ts";
import { type Attributes, keyCap, make, type PageChild } from "../elements.ts";

type Field = keyof Night;

/** The form of "Your cluster". It is made once: the browser keeps what is typed. */
export class NightForm {
  readonly element: HTMLFormElement;
  readonly #problem = make("p", { class: "problem", id: "night-problem", role: "alert" });

  constructor(night: Night, onPlay: () => void) {
    const field = (label: string, tag: string, attributes: Attributes, ...content: PageChild[]) =>
      make("label", { class: tag }, label, make(tag, attributes, ...content));
    const text = (name: Field, label: string, rows: number) =>
      field(label, "textarea", { name, rows, spellcheck: "false", autocapitalize: "off" });
    const counts = ["1", "2", "3", "4", "5"];
    const count = (name: Field, label: string) =>
      field(label, "select", { name }, ...counts.map((one) => make("option", {}, one)));
    const choices = Object.entries(breakdowns).map(([value, { label }]) =>
      make("option", { value }, label),
    );
    const onsubmit = (event: Event) => {
      event.preventDefault();
      onPlay();
    };
    this.element = make<HTMLFormElement>(
      "form",
      { class: "night-form", "data-key": "night", onsubmit },
      make("h2", {}, "Your cluster"),
      make(
        "p",
        { class: "quiet" },
        "Paste what you have: it stays in this page. A link holds the probe and the election's settings, no other line.",
      ),
      text("conf", "lnd.conf", 9),
      text("probe", "Readiness probe", 2),
      count("nodes", "Nodes"),
      count("members", "etcd members"),
      field("What broke", "select", { name: "broke" }, ...choices),
      field("For, in seconds", "input", { name: "seconds", inputmode: "numeric" }),
      // Only a link sets it, so it shows only when a link has changed it.
      make(
        "label",
        { hidden: night.tries === exampleNight.tries },
        "Tries",
        make("input", { name: "tries" }),
      ),
      make("button", { type: "submit", class: "main wide" }, "Play my night ", keyCap("Enter")),
      make(
        "p",
        { class: "quiet" },
        `Played ${night.tries} times, each a little later: it matters when an outage begins. The worst try counts.`,
      ),
    );
    for (const [name, value] of Object.entries(night)) this.#input(name).value = value;
  }

  get night(): Night {
    const names = [
      "conf",
      "probe",
      "nodes",
      "members",
      "broke",
      "seconds",
      "tries",
    ] satisfies Field[];
    return Object.fromEntries(names.map((name) => [name, this.#input(name).value])) as Night;
  }

  /** Says below a field what is wrong with it, and selects the line. */
  refuse({ field, message, line }: Extract<NightProgress, { kind: "refused" }>): void {
    const input = this.#input(field);
    this.#problem.textContent = message;
    input.parentElement?.after(this.#problem);
    input.setAttribute("aria-invalid", "true");
    input.setAttribute("aria-describedby", this.#problem.id);
    if (line !== undefined) {
      const upToLine = input.value.split("\n").slice(0, line).join("\n");
      input.setSelectionRange(upToLine.lastIndexOf("\n") + 1, upToLine.length);
    }
    input.focus();
  }

  clearProblem(): void {
    this.#problem.remove();
    const input = this.element.querySelector("[aria-invalid]");
    input?.removeAttribute("aria-invalid");
    input?.removeAttribute("aria-describedby");
  }

  #input(name: string): HTMLInputElement {
    return this.element.elements.namedItem(name) as HTMLInputElement;
  }
}
