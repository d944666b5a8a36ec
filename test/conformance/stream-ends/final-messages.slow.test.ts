// lnd returns from a stream's handler as soon as it has sent the final message, so a shutdown cannot
// add an error. See trackPaymentStream, SubscribeSingleInvoice, OpenChannel and CloseChannel there.
import assert from "node:assert/strict";
import { test } from "node:test";
import { nextTurn } from "@leaderlab/clock";
import { type Lab, startLab } from "@leaderlab/lab-core";
import * as lnd from "@leaderlab/proto/lnd";
import { createRpcClient } from "@leaderlab/rpc/client";
import { call } from "./end-streams.ts";
import { type NodeAccess, openStream, type StreamRequest, transports } from "./open-stream.ts";
import { toPath } from "./stream-requests.ts";

const [ln, router, invoices] = [lnd.lightning.methods, lnd.router.methods, lnd.invoices.methods];

/** A call that waits for its final message, and the event that causes that message. */
interface Subject {
  readonly requests: readonly StreamRequest[];
  /** Whether the first request has taken effect, if no response says so. */
  isReady?(): Promise<boolean>;
  finish(): Promise<unknown>;
}

async function prepareChannels({ counterparty }: Lab, node: NodeAccess): Promise<Subject> {
  const { channels } = await call(node, ln.ListChannels, {});
  const spare = channels.find(({ capacity }) => capacity === "1000000") ?? assert.fail();
  const [txid, index] = spare.channel_point.split(":");
  const node_pubkey = Buffer.from(spare.remote_pubkey, "hex");
  return {
    requests: [
      {
        method: ln.CloseChannel,
        route: `DELETE /v1/channels/${txid}/${index}`,
        request: { channel_point: { funding_txid_str: txid, output_index: Number(index) } },
        responses: 1,
      },
      {
        method: ln.OpenChannel,
        route: "POST /v1/channels/stream",
        request: { node_pubkey, local_funding_amount: 1_000_000 },
        responses: 1,
      },
    ] as StreamRequest[],
    finish: () => counterparty.mine(6),
  };
}

async function prepareInvoice({ counterparty }: Lab, node: NodeAccess): Promise<Subject> {
  const { r_hash, payment_request } = await call(node, ln.AddInvoice, { value: 100 });
  const route = `GET /v2/invoices/subscribe/${toPath(r_hash)}`;
  return {
    requests: [
      { method: invoices.SubscribeSingleInvoice, route, request: { r_hash }, responses: 1 },
    ] as StreamRequest[],
    finish: () => counterparty.expireInvoice(payment_request),
  };
}

async function preparePayment({ counterparty }: Lab): Promise<Subject> {
  const terms = { satoshis: 100, outcome: "hold" } as const;
  const { invoice, paymentHash } = await counterparty.createInvoice(terms);
  const payment_hash = Buffer.from(paymentHash, "hex");
  return {
    requests: [
      {
        method: router.SendPaymentV2,
        route: "POST /v2/router/send",
        request: { payment_request: invoice, timeout_seconds: 60, no_inflight_updates: true },
      },
      {
        method: router.TrackPaymentV2,
        route: `GET /v2/router/track/${toPath(payment_hash)}`,
        request: { payment_hash },
        responses: 1,
      },
    ] as StreamRequest[],
    isReady: async () => (await counterparty.lookupInvoice(invoice)).state === "held",
    finish: () => counterparty.settleInvoice(invoice),
  };
}

async function until(condition: () => boolean | Promise<boolean>): Promise<void> {
  while (!(await condition())) await nextTurn();
}

for (const transport of transports) {
  test(`a stop adds no error to a stream over ${transport} that has sent its final message`, {
    timeout: 120_000,
  }, async () => {
    const channels = ["lnd:alice=10000000", "lnd:alice=1000000"];
    await using lab = await startLab({ channels, peers: ["alice"] });
    const { grpcHost: grpc, restUrl, cert, macaroon } = lab;
    const node = { grpc, rest: new URL(restUrl).host, cert: Buffer.from(cert), macaroon };
    const client = createRpcClient(grpc, { ca: node.cert });
    const subjects = [await prepareChannels(lab, node), await prepareInvoice(lab, node)];
    while (subjects.length < 10) subjects.push(await preparePayment(lab));
    const streams = [];
    for (const { requests, isReady = () => true } of subjects) {
      for (const request of requests) {
        const { method, responses = 0 } = request;
        const stream = openStream(transport, request, node, client);
        streams.push({ stream, name: method.name, responses });
        await until(() => stream.ending !== undefined || stream.responses >= responses);
        assert.equal(stream.ending, undefined, method.name);
        await until(isReady);
      }
    }

    // The events are a turn apart, so that the stop finds each payment at another step.
    const finished = [];
    for (const { finish } of subjects) {
      await nextTurn();
      finished.push(finish());
    }
    await Promise.all([...finished, lab.node("lnd").stop()]);
    const endings = new Set<string>();
    for (const { stream, name, responses } of streams) {
      await until(() => stream.ending !== undefined);
      if (stream.responses > responses) endings.add(`${name}: ${stream.ending}`);
    }
    client.close();

    // lnd closes a WebSocket without a close frame.
    const ending = transport === "websocket" ? "closed" : "OK";
    assert.deepEqual(endings, new Set(streams.map(({ name }) => `${name}: ${ending}`)));
  });
}
