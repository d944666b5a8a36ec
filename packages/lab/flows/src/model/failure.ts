/** Why a flow has failed. Its message ends with the entries of `knownFailures` that would accept it. */
export class Failure extends Error {
  override readonly name = "Failure";
  // These are private, because a test runner prints an error's own properties.
  readonly #reason: string;
  readonly #entries: readonly string[];

  constructor(reason: string, entries: readonly string[] = []) {
    const list = entries.map((entry) => JSON.stringify(entry)).join(", ");
    super(
      list ? `${reason}\nTo accept this for now, add to settings.knownFailures: ${list}` : reason,
    );
    this.#reason = reason;
    this.#entries = entries;
    // A test runner prints the stack, whose frames would not help. Without any, it adds brackets.
    this.stack = `${this.name}: ${this.message}${/\n +at .*/.exec(this.stack ?? "") ?? ""}`;
  }

  /** The message without the advice on `knownFailures`. */
  get reason(): string {
    return this.#reason;
  }

  get entries(): readonly string[] {
    return this.#entries;
  }
}

/** Returns the text of whatever a flow or an adapter has thrown. */
export const readMessage = (error: unknown) =>
  String(Object(error).message ?? error).trim() || "an error without a message";

/** The failures that the user has accepted, and which of them have occurred. */
export class KnownFailures {
  /** The entries that have accepted a failure. */
  readonly used = new Set<string>();
  readonly #entries: readonly string[];
  #temporary: readonly string[] = [];

  constructor(entries: readonly string[]) {
    this.#entries = entries;
  }

  /** Accepts these entries too, until `reset`. */
  tolerate(entries: readonly string[]): void {
    this.#temporary = entries;
  }

  /** Prepares for the next flow. */
  reset(): void {
    this.used.clear();
    this.#temporary = [];
  }

  /** Whether a failure is known. An entry may leave out the flow, and end after any word. */
  accepts(flow: string, result: string): boolean {
    const prefix = `${flow}: `;
    const entry = [...this.#entries, ...this.#temporary].find((known) => {
      const words = known.startsWith(prefix) ? known.slice(prefix.length) : known;
      return `${result} `.startsWith(`${words} `);
    });
    if (entry !== undefined) this.used.add(entry);
    return entry !== undefined;
  }

  /** Throws unless a flow's result is known. */
  report(flow: string, result: string, message: string): void {
    if (!this.accepts(flow, result)) throw new Failure(message, [`${flow}: ${result}`]);
  }

  /** Whether the first line of an error is known. */
  acceptsError(flow: string, error: unknown): boolean {
    return this.accepts(flow, readFirstLine(error));
  }

  /** Throws unless the first line of an error is known. */
  reportError(flow: string, error: unknown): void {
    this.report(flow, readFirstLine(error), readMessage(error));
  }
}

const readFirstLine = (error: unknown) => readMessage(error).split("\n")[0]?.trim() ?? "";
