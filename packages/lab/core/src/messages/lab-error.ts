import { formatMessage, type LabMessage, type Spelling, spellOption } from "./lab-message.ts";

const codes = [
  "LAB_INVALID_ARGUMENT",
  "LAB_NOT_FOUND",
  "LAB_CONFLICT",
  "LAB_UNAVAILABLE",
  "LAB_STOPPED",
  "LAB_UNSUPPORTED",
  "LAB_SWEEP_FAILED",
  "LAB_SWEEP_INCONCLUSIVE",
] as const;

export type LabErrorCode = (typeof codes)[number];

/** A fault that your app did not survive in a sweep. */
export interface SweepFailure {
  /** Such as `kill`. */
  readonly fault: string;
  /** Such as `in-flight`. */
  readonly point: string;
  /** What was wrong afterwards. Test a finding's `kind`, because its `text` may change. */
  readonly findings: readonly {
    readonly kind: FindingKind;
    readonly text: string;
    /** Whether it showed only when the happy path ran again, without a new fault. */
    readonly isInLaterRun: boolean;
  }[];
  /** The 1-based index of its group. Failures are grouped by their findings. */
  readonly group: number;
}

/** The kind of a finding. `unresolved` and `stalled` make the verdict inconclusive. */
export type FindingKind =
  | "check"
  | "invoice"
  | "payment"
  | "deposit"
  | "held"
  | "spent"
  | "unresolved"
  | "stalled"
  | "disconnected";

/**
 * Why `startLab` or a method of a lab has failed. Test its `code`, because messages may change.
 *
 * `instanceof` recognizes such an error by its code, so it may also be a `TypeError` or a
 * `CounterpartyError`. A failed payment is not one: a `PaymentError` has lnd's `code`, and a `reason`.
 *
 * @example
 * await lab.node("alice").stop();
 * await assert.rejects(lab.openChannel("lnd:alice=100000"), { code: "LAB_UNAVAILABLE" });
 */
export class LabError extends Error {
  override readonly name: string = "LabError";
  /**
   * - `LAB_INVALID_ARGUMENT`: an option or argument is wrong.
   * - `LAB_NOT_FOUND`: the lab has no such node, channel or invoice.
   * - `LAB_CONFLICT`: the state of the lab, its folder or its ports does not allow the call.
   * - `LAB_UNAVAILABLE`: a node that the call needs is offline, or did not answer in time.
   * - `LAB_STOPPED`: the lab was stopped.
   * - `LAB_UNSUPPORTED`: the lab runs on real lnd, and only simulated nodes can do that. A test can skip on it.
   * - `LAB_SWEEP_FAILED`: your app did not survive one of a sweep's faults.
   * - `LAB_SWEEP_INCONCLUSIVE`: a sweep could prove nothing, as when your app never connected.
   */
  readonly code: LabErrorCode;
  /** The kind of the fault that has decided a sweep's verdict, such as `kill`. */
  declare readonly fault?: string;
  /** The point of that fault, such as `in-flight`. */
  declare readonly point?: string;
  /** What was wrong after that fault, or else why a sweep is inconclusive. */
  declare readonly findings?: SweepFailure["findings"];
  /** All failures of a sweep, in the order in which they were played. */
  declare readonly failures?: readonly SweepFailure[];
  /** The faults of a failed sweep after which your app needed `restart`. */
  declare readonly late?: readonly string[];
  /** The faults that were left when a failed sweep stopped. */
  declare readonly untried?: readonly string[];
  readonly #message: LabMessage;

  /** @internal */
  constructor(message: LabMessage, options?: ErrorOptions & { readonly code?: LabErrorCode }) {
    super(formatMessage(message, spellOption), options);
    this.code = options?.code ?? "LAB_CONFLICT";
    this.#message = message;
  }

  /** @internal */
  static override [Symbol.hasInstance](value: unknown): boolean {
    // biome-ignore lint/complexity/noThisInStatic: subclasses inherit this method, and need the usual test.
    if (this !== LabError) return Function.prototype[Symbol.hasInstance].call(this, value);
    return codes.includes((value as LabError | undefined)?.code as LabErrorCode);
  }

  /**
   * Returns the message in the spelling of another front end.
   * @internal
   */
  get describe(): (spell: Spelling) => string {
    return (spell) => formatMessage(this.#message, spell);
  }
}

/** Options that are invalid, contradict each other, or name a file that is invalid. */
export class OptionError extends LabError {
  override readonly name = "OptionError";
  override readonly code = "LAB_INVALID_ARGUMENT";
}

/** An option that only simulated nodes have, in a lab on real lnd. */
export class UnsupportedError extends LabError {
  override readonly name = "UnsupportedError";
  override readonly code = "LAB_UNSUPPORTED";
}

/** Whether an error's message may name options, which a command has to spell as flags. */
export function canDescribe(error: unknown): error is LabError {
  return error instanceof LabError && "describe" in error;
}

/** Whether a lab on real lnd has refused something that only simulated nodes can do. */
export function isUnsupported(error: unknown): error is LabError & { code: "LAB_UNSUPPORTED" } {
  return error instanceof LabError && error.code === "LAB_UNSUPPORTED";
}
