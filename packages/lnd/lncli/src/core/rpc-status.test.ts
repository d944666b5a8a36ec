import assert from "node:assert/strict";
import { test } from "node:test";
import { lndErrors } from "@leaderlab/lnd-node";
import { RpcError } from "@leaderlab/rpc/client";
import { LncliError, lncliTexts, lndTexts } from "./lncli-texts.ts";
import { describeStatus, toExitError, wrapStatus } from "./rpc-status.ts";

const messageOf = (error: unknown, command: string) => {
  const ending = toExitError(error, { name: command });
  return ending instanceof LncliError ? ending.message : undefined;
};

test("an error is printed with grpc-go's name for its code", () => {
  const reported = (code: ConstructorParameters<typeof RpcError>[0]) =>
    describeStatus(new RpcError(code, "x"));
  assert.equal(reported("UNKNOWN"), "rpc error: code = Unknown desc = x");
  assert.equal(reported("CANCELLED"), "rpc error: code = Canceled desc = x");
  assert.equal(reported("DEADLINE_EXCEEDED"), "rpc error: code = DeadlineExceeded desc = x");
  assert.equal(reported("DATA_LOSS"), "rpc error: code = DataLoss desc = x");
});

test("a wrapped error keeps its code, which is printed twice", () => {
  const wrapped = wrapStatus("unable to generate seed", new RpcError("UNKNOWN", "no"));
  assert.equal(
    messageOf(wrapped, "create"),
    "rpc error: code = Unknown desc = unable to generate seed: rpc error: code = Unknown desc = no",
  );
  const other = new Error("no refusal");
  assert.equal(wrapStatus("words", other), other);
});

test("a locked wallet is reported in lncli's own words, an open one only by commands that unlock", () => {
  const locked = new RpcError("UNKNOWN", lndTexts.walletLocked);
  assert.equal(messageOf(locked, "getinfo"), lncliTexts.walletEncrypted);
  const open = new RpcError("UNKNOWN", lndTexts.walletUnlocked);
  assert.equal(messageOf(open, "create"), "wallet is already unlocked");
  assert.equal(messageOf(open, "getinfo"), `rpc error: code = Unknown desc = ${open.message}`);
  const otherCode = new RpcError("INTERNAL", lndTexts.walletLocked);
  assert.equal(messageOf(otherCode, "getinfo"), describeStatus(otherCode));
});

test("an unexpected error is a bug, and is not reworded", () => {
  const fault = new TypeError("x");
  assert.equal(toExitError(fault, { name: "state" }), fault);
});

test("lnd's texts that lncli searches for are lnd's", () => {
  assert.equal(lndTexts.walletLocked, lndErrors.walletLocked.text());
  assert.equal(lndTexts.walletUnlocked, lndErrors.walletUnlocked.text());
  assert.equal(lncliTexts.passwordTooShort, lndErrors.passwordTooShort.text());
});
