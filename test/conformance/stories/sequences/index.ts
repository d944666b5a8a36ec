import { defineSequence } from "./define-sequence.ts";
import { findingsStory } from "./findings.ts";

/** The recorded stories that come from random sequences. */
export const sequenceStories = {
  "sequence-findings": findingsStory,
  "sequence-sample": defineSequence(1, 40),
};
