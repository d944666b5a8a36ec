import { type Clock, withTimeout } from "@leaderlab/clock";
import { type Cluster, isLabRefusal, type LabNetwork, ScenarioNetwork } from "@leaderlab/cluster";
import { nextState } from "@leaderlab/cluster/state";
import { openChannel, requireChain } from "@leaderlab/lab";
import express, { type Router } from "express";
import { BadRequestError } from "../http/bad-request-error.ts";
import { ConflictError } from "../http/conflict-error.ts";
import { readFlag } from "../http/read-fields.ts";

/** How long a request waits for a payment's result, in real time. */
const paymentTimeoutMs = 20_000;

/**
 * Routes for the lab's chain and channels. They return 409 if the lab has no chain.
 *
 *     GET  /chain            { height, hash }
 *     POST /channels         { from, to, capacity, pushed, private, confirmed }: opens a channel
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
  router.get("/chain", (_request, response) => {
    response.json(requireChain(network).tip);
  });
  router.post("/channels", json, async (request, response) => {
    const body = (request.body ?? {}) as Record<string, unknown>;
    const params = {
      from: requireName("from", body["from"]),
      to: requireName("to", body["to"]),
      capacity: requireInteger("capacity", body["capacity"]),
      pushed: requireInteger("pushed", body["pushed"] ?? 0),
    };
    const options = {
      private: readFlag("private", body["private"], false),
      confirmed: readFlag("confirmed", body["confirmed"], true),
    };
    response.status(201).json(await openChannel({ cluster, network }, params, options));
  });
  router.get("/channels", (_request, response) => {
    const { events, before } = cluster.timeline;
    response.json(events.reduce(nextState, before).channels);
  });
  router.post("/payments", json, async (request, response) => {
    const { from, to, satoshis } = (request.body ?? {}) as Record<string, unknown>;
    const params = {
      from: requireName("from", from),
      to: requireName("to", to),
      satoshis: requireInteger("satoshis", satoshis),
    };
    if (params.satoshis === 0) throw new BadRequestError("satoshis must be 1 or more");
    const payment = mapRefusalToBadRequest(() =>
      new ScenarioNetwork(cluster, requireChain(network)).pay(params),
    );
    const message = "the payment has no result yet; the timeline will show it";
    response.json(
      await withTimeout(clock, paymentTimeoutMs, payment, {
        createError: () => new ConflictError(message),
      }),
    );
  });
  return router;
}

/** Runs `work`, and turns a rejection by the ledger or a node into a 400. */
async function mapRefusalToBadRequest<T>(work: () => T | Promise<T>): Promise<T> {
  try {
    return await work();
  } catch (error) {
    throw isLabRefusal(error) ? new BadRequestError(error.message) : error;
  }
}

function requireInteger(name: string, value: unknown): number {
  if (typeof value === "number" && Number.isSafeInteger(value) && value >= 0) return value;
  throw new BadRequestError(`${name} is ${JSON.stringify(value)}; expected a whole number`);
}

function requireName(name: string, value: unknown): string {
  if (typeof value === "string" && value !== "") return value;
  throw new BadRequestError(`${name} is ${JSON.stringify(value)}; expected a name or an address`);
}
