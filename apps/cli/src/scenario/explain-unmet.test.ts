import assert from "node:assert/strict";
import { test } from "node:test";
import { explainUnmet } from "./explain-unmet.ts";

test("an expectation that a real run misses is related to the prediction", () => {
  const results = [{ expectation: "quick", problem: "took 9 s" }, { expectation: "held" }];
  const explain = (count: number, verdict: string) =>
    explainUnmet(results, new Map([["quick", count]]), { verdict, runs: 60 }).join();
  assert.match(explain(12, "pass"), /quick: took 9 s.*12 of 60/);
  assert.match(explain(0, "pass"), /still agree.*margin/);
  assert.doesNotMatch(explain(0, "fail"), /agree|held/);
});
