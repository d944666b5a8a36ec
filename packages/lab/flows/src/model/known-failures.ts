import { Failure } from "./failure.ts";
import { describeProblem, nameProblem, type Problem } from "./problem.ts";

const beginsWith = (text: string, words: string) => `${text} `.startsWith(`${words} `);

/** The failures that the user has accepted, and which of them have occurred. */
export class KnownFailures {
  /** The entries that have accepted a failure. */
  used = new Set<string>();
  readonly #entries: readonly string[];
  #temporary: readonly string[] = [];

  constructor(entries: readonly string[]) {
    this.#entries = entries;
  }

  /** Accepts these entries too, until `reset`. */
  tolerate(entries: readonly string[]): void {
    this.#temporary = entries;
  }

  /** Prepares for the next flow, or returns to one that had used these entries. */
  reset(used: readonly string[] = []): void {
    this.used = new Set(used);
    this.#temporary = [];
  }

  /** Whether a failure is known by one of its names. An entry may leave out the flow, and end after any word. */
  accepts(flow: string, names: readonly string[]): boolean {
    const entry = this.#find([flow], (words) => names.some((name) => beginsWith(name, words)));
    if (entry !== undefined) this.used.add(entry);
    return entry !== undefined;
  }

  /** Throws unless a flow's problem is known. */
  report(flow: string, problem: Problem): void {
    const names = nameProblem(problem);
    if (this.accepts(flow, names)) return;
    throw new Failure(describeProblem(problem), [`${flow}: ${names[0]}`], problem);
  }

  /** Whether one of these flows has a known problem with the same code, whatever its amount. */
  hasCodeOf(flows: readonly string[], { code }: Problem): boolean {
    return this.#find(flows, (words) => beginsWith(words, code)) !== undefined;
  }

  /** Whether any flow has a known failure after this kind of fault. */
  hasFault(kind: string): boolean {
    return this.#entries.some((entry) => beginsWith(entry.split(": ").at(-1) ?? "", kind));
  }

  #find(flows: readonly string[], isMatch: (words: string) => boolean): string | undefined {
    return [...this.#entries, ...this.#temporary].find((entry) => {
      const flow = flows.find((name) => entry.startsWith(`${name}: `));
      return isMatch(flow === undefined ? entry : entry.slice(`${flow}: `.length));
    });
  }
}
