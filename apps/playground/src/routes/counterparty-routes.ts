import type { Counterparty } from "@leaderlab/cluster";
import express, { type Request, type Router } from "express";
import { NotFoundError } from "../http/not-found-error.ts";
import { type Fields, readFields, readFlag } from "../http/read-fields.ts";

const invoiceActions = ["lookup", "settle", "cancel", "expire"] as const;

/**
 * Routes for the counterparty. Each one calls the method of the same name and returns its result.
 *
 *     POST /invoices/pay         { invoice, from, satoshis, wait }; also served at /payments
 *     POST /payments/fail-next   { reason }
 *     POST /invoices             { satoshis, memo, outcome, payee, expirySeconds }
 *     POST /invoices/ACTION      { invoice }: lookup, settle, cancel or expire
 *     POST /chain/mine           { blocks, address }
 *     POST /chain/fund           { to, satoshis, confirmed }
 *     POST /chain/fee-rate       { satPerVbyte }
 *     POST /peers/NAME/ACTION    stop or start
 *     GET  /calls                ?method=, ?node=, ?failed= and ?limit=
 *     GET  /missed-events
 */
export function counterpartyRoutes(counterparty: Counterparty): Router {
  const router = express.Router();
  // An invoice has up to 7,089 characters.
  const json = express.json({ limit: "16kb" });
  const post = (path: string, handle: (request: Request) => Promise<unknown>) =>
    router.post(path, json, async (request, response) => {
      response.json(await handle(request));
    });
  const pay = (request: Request) => {
    const { invoice, ...options } = readFields(request, "invoice", "from", "satoshis", "wait");
    return counterparty.pay(invoice, options);
  };
  post("/invoices/pay", pay);
  router.post("/payments", json, async (request, response, next) => {
    // With `to` instead of `invoice`, the chain routes create an invoice and pay it.
    if (request.body?.to !== undefined && request.body.invoice === undefined) next();
    else response.json(await pay(request));
  });
  post("/payments/fail-next", (request) =>
    counterparty.failNextPayment(readFields(request, "reason").reason),
  );
  post("/invoices", (request) =>
    counterparty.createInvoice(
      readFields(request, "satoshis", "memo", "outcome", "payee", "expirySeconds"),
    ),
  );
  for (const action of invoiceActions) {
    post(`/invoices/${action}`, (request) =>
      counterparty[`${action}Invoice`](readFields(request, "invoice").invoice),
    );
  }
  // These two routes have always ignored unknown fields.
  post("/chain/mine", ({ body }) => counterparty.mine(body?.blocks, { address: body?.address }));
  post("/chain/fund", ({ body }) =>
    counterparty.fund(body?.to, body?.satoshis, { confirmed: body?.confirmed }),
  );
  post("/chain/fee-rate", (request) =>
    counterparty.setFeeRate(readFields(request, "satPerVbyte").satPerVbyte),
  );
  post("/peers/:name/:action", ({ params: { name, action } }) => {
    if (action === "stop" || action === "start") return counterparty[`${action}Peer`](String(name));
    throw new NotFoundError(`unknown action ${action}; a peer can stop and start`);
  });
  router.get("/calls", async (request, response) => {
    const { method, node, limit } = request.query as Fields<"method" | "node" | "limit">;
    const count = /^\d+$/.test(String(limit)) ? Number(limit) : limit;
    const failed = readFlag("failed", request.query["failed"], false);
    response.json(await counterparty.calls({ method, node, failed, limit: count }));
  });
  router.get("/missed-events", async (_request, response) => {
    response.json(await counterparty.missedEvents());
  });
  return router;
}

/** Applies the action of `POST /nodes/NAME/ACTION` to a peer from the deprecated `startPeer`. */
export async function runPeerAction(counterparty: Counterparty, name: string, action: string) {
  if (!["kill", "stop", "start", "restart"].includes(action)) {
    throw new NotFoundError(`${name} is a peer, which can only stop, start and restart`);
  }
  if (action !== "start") await counterparty.stopPeer(name);
  if (action.endsWith("start")) await counterparty.startPeer(name);
}
