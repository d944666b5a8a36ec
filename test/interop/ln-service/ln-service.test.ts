import assert from "node:assert/strict";
import { describe, test } from "node:test";
import { needs, parts } from "../../harness/required-part.ts";
import { chainCases } from "./chain-cases.ts";
import { channelCases } from "./channel-cases.ts";
import { uncalledFunctions } from "./client.ts";
import { nodeCases } from "./node-cases.ts";
import { paymentCases } from "./payment-cases.ts";
import { signingCases } from "./signing-cases.ts";

describe("ln-service, function by function", needs(parts.lndClients), () => {
  nodeCases();
  signingCases();
  chainCases();
  channelCases();
  paymentCases();

  test("each of its functions was called", () => assert.deepEqual(uncalledFunctions(), []));
});
