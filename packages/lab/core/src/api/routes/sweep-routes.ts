import * as z from "zod";
import { notFound } from "../../messages/refusals.ts";
import { labFaultNames } from "../../points/faults/fault-table.ts";
import { describePointKinds } from "../../points/point-table.ts";
import { RemoteSweep } from "../../sweep/remote-sweep.ts";
import { number, object } from "../schemas/json-schema.ts";
import { ref } from "../schemas/schemas.ts";
import { requireLab } from "./lab-routes.ts";
import { type ApiContext, route } from "./route.ts";

const params = { sweep: "The id of the latest sweep." };
const milliseconds = z.number("a number of milliseconds").optional();
const outageMs = milliseconds.describe("The least time for which a fault lasts. Default 100.");

/** The routes that inject a fault at one of the app's points, or at each in turn. */
export const sweepRoutes = [
  route("GET /api/points", {
    summary: "The points that your app has passed since the lab started, or since one was armed.",
    reply: ref("Points"),
    errors: [409],
    handle: ({ lab }) => requireLab(lab).points(),
  }),
  route("POST /api/points/fail-at", {
    summary: "Arms a point, so that a fault is injected when your app next reaches it.",
    body: z.object({
      point: z
        .string()
        .optional()
        .describe(
          `One of: ${describePointKinds()}. Append #2 for the second one. Without it, none is armed.`,
        ),
      by: z.enum(labFaultNames).optional().describe("Default kill."),
      outageMs,
    }),
    reply: ref("Points"),
    errors: [409],
    async handle({ lab, sweep }, { point, by, outageMs }) {
      await sweep.current?.cancelIfAbandoned();
      await requireLab(lab).failAt(point ?? null, { by, outage: outageMs });
      return requireLab(lab).points();
    },
  }),
  route("POST /api/sweeps", {
    summary:
      "Starts a sweep, whose steps the client then takes one by one. Set `canSetUp`, `canRestart` and `canCrash` if the client can set up, restart and crash your app.",
    body: z.object({
      patienceMs: milliseconds.describe("How long your app may take to catch up. Default 10000."),
      outageMs,
      stallMs: milliseconds.describe("How long the fault stall delays a payment. Default 3500."),
      reboot: z.boolean().optional().describe("With false, leaves out the fault reboot."),
      abort: z.boolean().optional().describe("With false, leaves out the fault abort."),
      lapse: z.boolean().optional().describe("With false, leaves out the fault lapse."),
      keepGoing: z.boolean().optional().describe("Whether to go on after a failure."),
      only: z.string().optional().describe("A fault, a point, or both, as in kill unpaid."),
      canSetUp: z.boolean().optional().describe("Whether the client takes setup steps."),
      canRestart: z.boolean().optional().describe("Whether the client can restart the app."),
      canCrash: z.boolean().optional().describe("Adds the fault crash. It needs canRestart."),
    }),
    reply: object({ id: number }),
    status: 201,
    errors: [409],
    async handle({ lab, sweep }, { patienceMs, outageMs, stallMs, ...options }) {
      const { sweeps, deps } = requireLab(lab);
      const durations = { patience: patienceMs, outage: outageMs, stall: stallMs };
      await sweep.current?.cancelIfAbandoned();
      sweep.current = new RemoteSweep(sweeps, deps.realClock, { ...durations, ...options });
      return { id: ++sweep.id };
    },
  }),
  route("POST /api/sweeps/{sweep}/next", {
    params,
    summary:
      "Takes the sweep's next step. If none is ready within 10 s, the reply's `action` is `wait`.",
    reply: ref("SweepStep"),
    errors: [404],
    handle(context) {
      const [sweep, { response }] = [requireSweep(context), context];
      const hangUp = new AbortController();
      response.once("close", () => response.writableEnded || hangUp.abort());
      return sweep.next(hangUp.signal);
    },
  }),
  route("POST /api/sweeps/{sweep}/result", {
    params,
    summary: "Reports that the function of a step has ended.",
    body: z.object({
      id: z.int("a whole number").describe("The id of the step."),
      error: z.string().optional().describe("Why it failed, if it did."),
    }),
    reply: object({}),
    errors: [404],
    handle(context, { id, error }) {
      requireSweep(context).complete(id, error);
      return {};
    },
  }),
  route("DELETE /api/sweeps/{sweep}", {
    params,
    summary: "Cancels the sweep, unless it has ended.",
    reply: object({}),
    errors: [404],
    async handle(context) {
      await requireSweep(context).cancel();
      return {};
    },
  }),
];

function requireSweep({ sweep, params }: ApiContext & { params: { sweep: string } }): RemoteSweep {
  if (sweep.current && params.sweep === String(sweep.id)) return sweep.current;
  throw notFound("that is not the id of the latest sweep; start one with POST /api/sweeps");
}
