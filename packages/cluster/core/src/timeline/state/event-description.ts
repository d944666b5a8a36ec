/** A human-readable description of an event, and how to highlight it. */
export interface EventWords {
  /** The description, without the node's name. */
  readonly words: string;
  readonly tone: EventTone;
}

/**
 * The highlight: `lead` for leadership changes, `good` for successes, `bad` for faults and
 * failures, `dim` for details.
 */
export type EventTone = "plain" | "lead" | "good" | "bad" | "dim";
