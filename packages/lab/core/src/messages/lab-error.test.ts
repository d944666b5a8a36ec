import assert from "node:assert/strict";
import { test } from "node:test";
import { CounterpartyError, PaymentError } from "@leaderlab/lnd-sim";
import { canDescribe, LabError, OptionError } from "./lab-error.ts";
import { spellFlag } from "./lab-message.ts";
import { unavailable } from "./refusals.ts";

test("a refusal is a CounterpartyError and a LabError, with its code and its cause", () => {
  const cause = new Error("refused");
  const error: unknown = unavailable((spell) => `pass ${spell("force", true)}`, cause);
  assert.ok(error instanceof CounterpartyError);
  assert.deepEqual([error.kind, error.code, error.cause], ["conflict", "LAB_UNAVAILABLE", cause]);
  assert.ok(canDescribe(error));
  assert.equal(error.describe(spellFlag), "pass --force");
});

test("only an error with one of the codes is a LabError, and subclasses are tested as usual", () => {
  const others = [null, new TypeError(), { code: "ENOENT" }, new PaymentError("expired", "")];
  assert.deepEqual(
    others.filter((other) => other instanceof LabError),
    [],
  );
  assert.ok(new OptionError("") instanceof OptionError);
  assert.ok(!(new LabError("") instanceof OptionError));
});
