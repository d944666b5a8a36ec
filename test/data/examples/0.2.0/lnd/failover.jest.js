import assert from "node:assert/strict";
import { afterAll, expect, jest, test } from "@jest/globals";
import { startCluster } from "leaderlab/cluster";
import { authenticatedLndGrpc, createInvoice, getInvoice } from "lightning";

jest.setTimeout(60_000);

const cluster = await startCluster({
  nodes: 2,
  proxy: {},
  clock: "virtual",
  sessionTtlSeconds: 10,
});
afterAll(() => cluster.stop());

test("an invoice can be paid after a failover", async () => {
  const { proxy } = cluster;
  assert.ok(proxy?.grpcHost);
  const cert = Buffer.from(proxy.cert).toString("base64");
  const { lnd } = authenticatedLndGrpc({ cert, macaroon: proxy.macaroon, socket: proxy.grpcHost });
  const { id, request } = await createInvoice({ lnd, tokens: 1000 });

  await cluster.node("lnd-1").kill();
  await cluster.advance("15s");
  expect(proxy.leader).toBe("lnd-2");

  await cluster.counterparty.pay(request);
  expect(await getInvoice({ lnd, id })).toMatchObject({ is_confirmed: true });
});
