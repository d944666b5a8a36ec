/** Money that enters the app, leaves it, or moves between two of its users. A user is given by index. */
export interface Movement {
  readonly kind: "deposit" | "withdrawal" | "transfer";
  /**
   * `void` has not happened, and must not be booked. `undecided` is a transfer whose request has
   * failed, which the app may have booked all the same.
   */
  readonly state: "done" | "undecided" | "void";
  /** The amount that has moved or would move, before fees. */
  readonly sats: number;
  /** The users who have asked to pay. One of them is charged. */
  readonly payers: readonly number[];
  readonly payee?: number | undefined;
  /** The amount that a deposit's invoice asks for. */
  readonly requestedSats?: number;
  /** What a withdrawal costs the app's node: the routing fee, or the miners' fee. */
  readonly routingFeeSats?: number | undefined;
  readonly isOnChain?: boolean;
  /** Whether a payer was told that it has been paid. */
  readonly isReportedPaid?: boolean | undefined;
}

/** Returns the movements of one kind that have happened. */
export const listDone = (movements: readonly Movement[], kind: Movement["kind"]) =>
  movements.filter((each) => each.kind === kind && each.state === "done");
