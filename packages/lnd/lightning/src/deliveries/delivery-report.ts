import type { MissedEvent } from "./tracked-item.ts";

/** What has and has not been sent to the app of one wallet. */
export interface DeliveryReport {
  /** Oldest first. */
  readonly missed: readonly MissedEvent[];
  /** How many changes are unsent, but still in their grace period. */
  readonly pendingCount: number;
  /** How many changes have been sent. */
  readonly sentCount: number;
  /** How many invoices and payments are held, released or in flight, and so have no outcome yet. */
  readonly unresolvedCount: number;
  /** How many keysend, AMP and offer payments were not sent, and are not judged because the app may ignore them. */
  readonly spontaneousCount: number;
  /** How many confirmed deposits were not sent, and are not judged because the app may know of them, or need not yet. */
  readonly depositCount: number;
  /** How many other paid invoices and final payments are not known as the app's, and not judged. */
  readonly foreignCount: number;
  /** How many of the app's invoices and payments were not followed, because the log was full. */
  readonly untrackedCount: number;
}
