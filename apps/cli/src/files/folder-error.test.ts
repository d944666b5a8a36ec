import assert from "node:assert/strict";
import { test } from "node:test";
import { addFolderToError } from "./folder-error.ts";

test("a write that fails on a full disk names its folder, once", () => {
  const error = Object.assign(new Error("ENOSPC: no space left on device, write"), {
    syscall: "write",
  });
  const named = "/lnd cannot be written: ENOSPC: no space left on device, write";
  for (let times = 0; times < 2; times++) {
    assert.equal((addFolderToError(error, "/lnd") as Error).message, named);
  }
  const other = new Error("other");
  assert.equal((addFolderToError(other, "/lnd") as Error).message, "other");
});
