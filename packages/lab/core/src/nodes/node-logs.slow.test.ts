import assert from "node:assert/strict";
import { once } from "node:events";
import { request } from "node:https";
import { test } from "node:test";
import type { Connection } from "../running/lab.ts";
import { startLab } from "../start-lab.ts";

/** Calls SendPaymentSync, which lnd 0.21 has removed. */
async function callRemovedMethod({ restUrl, cert, macaroon }: Connection): Promise<void> {
  const headers = { "Grpc-Metadata-macaroon": macaroon };
  const options = { method: "POST", ca: cert, agent: false, headers };
  const call = request(`${restUrl}/v1/channels/transactions`, options).end("{}");
  const [response] = await once(call, "response");
  await once(response.resume(), "end");
}

test("in a lab with several nodes, a hint suggests set-node only for a peer", async (t) => {
  t.mock.method(process, "emitWarning", () => {});
  await using lab = await startLab({ web: false, nodes: 2 });
  await callRemovedMethod(await lab.waitForLeader());
  await callRemovedMethod(lab.node("alice"));
  const [nodeHint = "", peerHint = ""] = lab.status().hints;
  assert.match(nodeHint, /To allow it, start the lab with `lndVersion: "0\.20\.8"`\.$/);
  assert.match(peerHint, /or run `.* set-node alice --lnd-version 0\.20/);
});
