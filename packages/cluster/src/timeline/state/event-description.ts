/** An event in words, and how much it matters. */
export interface EventWords {
  /** Without the node's name, which stands before it. */
  readonly words: string;
  readonly tone: EventTone;
}

/** `lead` is about who leads, `good` a node that serves, `bad` a fault or harm, `dim` a detail. */
export type EventTone = "plain" | "lead" | "good" | "bad" | "dim";
