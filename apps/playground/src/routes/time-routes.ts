import type { Cluster, TimeControl } from "@leaderlab/cluster";
import express, { type Router } from "express";
import { BadRequestError } from "../http/bad-request-error.ts";

/** The maximum that one request can advance the clock: one day. */
const maxAdvanceMs = 86_400_000;
const maxSpeed = 1000;

/** The clock actions, keyed by the request's `action`. */
const actions: {
  readonly [action: string]: (time: TimeControl, body: TimeBody) => void | Promise<void>;
} = {
  pause: (time) => time.pause(),
  resume: (time) => time.resume(),
  step: (time) => time.step(),
  advance: (time, { ms }) => time.advance(requireInRange("ms", ms, maxAdvanceMs)),
  speed: (time, { speed }) => time.setSpeed(requireInRange("speed", speed, maxSpeed)),
};

interface TimeBody {
  readonly action?: unknown;
  readonly ms?: unknown;
  readonly speed?: unknown;
}

/**
 * Routes that control the cluster's clock:
 *
 *     GET  /time    { mode, speed }
 *     POST /time    { action: "pause" | "resume" | "step" }, { action: "advance", ms }, { action: "speed", speed }
 */
export function timeRoutes(cluster: Cluster): Router {
  const router = express.Router();
  const getStatus = () => ({ mode: cluster.time.mode, speed: cluster.time.speed });
  router.get("/time", (_request, response) => {
    response.json(getStatus());
  });
  router.post("/time", express.json({ limit: "1kb" }), async (request, response) => {
    const body = (request.body ?? {}) as TimeBody;
    const { action } = body;
    const handler =
      typeof action === "string" && Object.hasOwn(actions, action) ? actions[action] : undefined;
    if (handler === undefined) {
      const actionNames = Object.keys(actions).join(", ");
      throw new BadRequestError(
        `action is ${JSON.stringify(action)}; expected one of ${actionNames}`,
      );
    }
    await handler(cluster.time, body);
    response.json(getStatus());
  });
  return router;
}

function requireInRange(name: string, value: unknown, max: number): number {
  if (typeof value === "number" && value >= 0 && value <= max) return value;
  throw new BadRequestError(`${name} is ${JSON.stringify(value)}; expected 0 to ${max}`);
}
