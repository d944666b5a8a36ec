import type { AnalysisProgress } from "../../src/incident/analysis-progress.ts";
import {
  exampleIncident,
  failureModes,
  type IncidentInput,
} from "../../src/incident/incident-input.ts";
import { type Attributes, keyCap, make, type PageChild } from "../dom/elements.ts";

type Field = keyof IncidentInput;

/** The "Your cluster" form. It is created once, so that the browser keeps what the user types. */
export class IncidentForm {
  readonly element: HTMLFormElement;
  readonly #problem = make("p", { class: "problem", id: "incident-problem", role: "alert" });

  constructor(formValues: IncidentInput, onSubmit: () => void) {
    const field = (label: string, tag: string, attributes: Attributes, ...content: PageChild[]) =>
      make("label", { class: tag }, label, make(tag, attributes, ...content));
    const text = (name: Field, label: string, rows: number) =>
      field(label, "textarea", { name, rows, spellcheck: "false", autocapitalize: "off" });
    const counts = ["1", "2", "3", "4", "5"];
    const count = (name: Field, label: string) =>
      field(label, "select", { name }, ...counts.map((option) => make("option", {}, option)));
    const choices = Object.entries(failureModes).map(([value, { label }]) =>
      make("option", { value }, label),
    );
    const onsubmit = (event: Event) => {
      event.preventDefault();
      onSubmit();
    };
    this.element = make<HTMLFormElement>(
      "form",
      { class: "incident-form", "data-key": "incident", onsubmit },
      make("h2", {}, "Your cluster"),
      make(
        "p",
        { class: "quiet" },
        "What you paste stays in your browser. Shared links contain only the probe and the election settings.",
      ),
      text("conf", "lnd.conf", 9),
      text("probe", "Readiness probe (a command, or Kubernetes YAML)", 3),
      count("nodes", "Nodes"),
      count("members", "etcd members"),
      field("Incident", "select", { name: "broke" }, ...choices),
      field("Duration (seconds)", "input", { name: "seconds", inputmode: "numeric" }),
      field("Round trip to etcd (ms)", "input", { name: "latency", inputmode: "numeric" }),
      field("Takeover (seconds)", "input", { name: "takeover", inputmode: "decimal" }),
      // The number of trials can only be changed through a link, so hide it while it has its
      // default.
      make(
        "label",
        { hidden: formValues.tries === exampleIncident.tries },
        "Runs",
        make("input", { name: "tries" }),
      ),
      make(
        "button",
        { type: "submit", class: "main wide" },
        "Simulate this outage ",
        keyCap("Enter"),
      ),
      make(
        "p",
        { class: "quiet" },
        "The runs search for the worst case. They vary how long the leader has led, the moment of the fault, whether clients are calling, and the seed.",
      ),
    );
    for (const [name, value] of Object.entries(formValues)) this.#input(name).value = value;
  }

  get formValues(): IncidentInput {
    return Object.fromEntries(
      Object.keys(exampleIncident).map((name) => [name, this.#input(name).value]),
    ) as IncidentInput;
  }

  /** Shows an error below a field, and selects the offending line. */
  showError({ field, message, line }: Extract<AnalysisProgress, { kind: "refused" }>): void {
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
