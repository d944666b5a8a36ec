import type { Clock } from "@leaderlab/clock";
import { type Cluster, isLabRefusal, type LabNetwork, ScenarioNetwork } from "@leaderlab/cluster";
import { nextState } from "@leaderlab/cluster/state";
import express, { type Router } from "express";
import { BadRequestError } from "../http/bad-request-error.ts";
import { ConflictError } from "../http/conflict-error.ts";

/** How long a request waits for a payment, in real time. */
const paymentLimitMs = 20_000;

/**
 * The lab's chain and channels; 409 when it has none:
 *
 *     GET  /chain            { height, hash }
 *     POST /chain/mine       { blocks }: finds blocks; the reply is the last one
 *     POST /chain/fund       { to, satoshis }: pays a node or an address
 *     POST /channels         { from, to, capacity, pushed }: opens a channel, with the blocks that it needs
 *     GET  /channels         the channels with their balances
 *     POST /payments         { from, to, satoshis }: one node pays a new invoice of another
 */
export function chainRoutes(
  cluster: Cluster,
  clock: Clock,
  network: LabNetwork | undefined,
): Router {
  const router = express.Router();
  const json = express.json({ limit: "1kb" });
  const lab = (): LabNetwork => {
    if (network !== undefined) return network;
    throw new ConflictError("this lab has no chain; start it with --peer, or with --peers bob");
  };
  router.get("/chain", (_request, response) => {
    response.json(lab().tip);
  });
  router.post("/chain/mine", json, async (request, response) => {
    const { blocks = 1 } = (request.body ?? {}) as { readonly blocks?: unknown };
    response.json(await asBadRequest(() => lab().mineInTurns(numberOf("blocks", blocks))));
  });
  router.post("/chain/fund", json, async (request, response) => {
    const { to, satoshis } = (request.body ?? {}) as Record<string, unknown>;
    const amount = numberOf("satoshis", satoshis);
    response.json({ txid: await asBadRequest(() => lab().fund(textOf("to", to), amount)) });
  });
  router.post("/channels", json, async (request, response) => {
    const body = (request.body ?? {}) as Record<string, unknown>;
    const order = {
      from: textOf("from", body["from"]),
      to: textOf("to", body["to"]),
      capacity: numberOf("capacity", body["capacity"]),
      pushed: numberOf("pushed", body["pushed"] ?? 0),
    };
    const channel = await asBadRequest(() => lab().openChannel(order));
    const { txid, index } = channel.terms.point;
    response.status(201).json({ channelPoint: `${txid}:${index}`, id: channel.id });
  });
  router.get("/channels", (_request, response) => {
    const { events, before } = cluster.timeline;
    response.json(events.reduce(nextState, before).channels);
  });
  router.post("/payments", json, async (request, response) => {
    const { from, to, satoshis } = (request.body ?? {}) as Record<string, unknown>;
    const order = {
      from: textOf("from", from),
      to: textOf("to", to),
      satoshis: numberOf("satoshis", satoshis),
    };
    if (order.satoshis === 0) throw new BadRequestError("satoshis must be 1 or more");
    const paying = asBadRequest(() => new ScenarioNetwork(cluster, lab()).pay(order));
    const answered = new AbortController();
    const late = clock.sleep(paymentLimitMs, answered.signal).then(() => {
      throw new ConflictError("the payment has no result yet; the timeline will show it");
    });
    response.json(await Promise.race([paying, late]).finally(() => answered.abort()));
  });
  return router;
}

/** What the ledger or a node refuses is the request's fault. */
async function asBadRequest<T>(work: () => T | Promise<T>): Promise<T> {
  try {
    return await work();
  } catch (error) {
    throw isLabRefusal(error) ? new BadRequestError(error.message) : error;
  }
}

function numberOf(name: string, value: unknown): number {
  if (typeof value === "number" && Number.isSafeInteger(value) && value >= 0) return value;
  throw new BadRequestError(`${name} is ${JSON.stringify(value)}; it is a whole number`);
}

function textOf(name: string, value: unknown): string {
  if (typeof value === "string" && value !== "") return value;
  throw new BadRequestError(`${name} is ${JSON.stringify(value)}; it is a name or an address`);
}
