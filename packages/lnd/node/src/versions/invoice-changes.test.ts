import assert from "node:assert/strict";
import { test } from "node:test";
import { invoiceChanges } from "./invoice-changes.ts";

test("the released stage is reported to an app that cancels or deletes invoices", () => {
  const { methods = [], summary } = invoiceChanges.releasedStage;
  assert.ok(methods.includes("invoicesrpc.Invoices.CancelInvoice"));
  assert.ok(methods.includes("lnrpc.Lightning.DeleteCanceledInvoice"));
  assert.match(summary, /`CancelInvoice` succeeds.*`DeleteCanceledInvoice` fails/);
});
