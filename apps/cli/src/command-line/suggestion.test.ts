import assert from "node:assert/strict";
import { test } from "node:test";
import { findSimilarWord } from "./suggestion.ts";

test("a mistyped word is recognized by few wrong, missing or swapped letters, or by its beginning", () => {
  const known = ["up", "check", "scenario", "serve-lab", "replay", "faults", "fault"];
  const meant = {
    chekc: "check",
    Check: "check",
    scenarios: "scenario",
    scen: "scenario",
    sce: "scenario",
    sc: undefined,
    servelab: "serve-lab",
    fualt: "fault",
    pu: "up",
    nosuch: undefined,
    x: undefined,
    "": undefined,
  };
  for (const [typed, word] of Object.entries(meant)) {
    assert.equal(findSimilarWord(typed, known), word, typed);
  }
});
