import { describeActive, withLeaderName } from "@leaderlab/cluster-core";
import { faultKinds, faultNames, fieldsOfFault, parseFaultSpec } from "@leaderlab/cluster-faults";
import * as z from "zod";
import { notFound } from "../../messages/refusals.ts";
import { describeLabFault } from "../../running/lab-faults.ts";
import { checkFault } from "../../running/real-limits.ts";
import { listOf } from "../schemas/json-schema.ts";
import { ref } from "../schemas/schemas.ts";
import { route } from "./route.ts";
import { describeFaults, getFaults, takeSnapshot } from "./take-snapshot.ts";

/** The routes for fault injection. */
export const faultRoutes = [
  route("GET /api/faults", {
    summary:
      "The active faults, including overrides, an armed point and a failure of the next payment.",
    reply: listOf(ref("Fault")),
    handle: (context) =>
      getFaults(context).map((fault) => ({ ...describeLabFault(fault), hits: fault.hits })),
  }),
  route("POST /api/faults", {
    summary: "Injects a fault.",
    body: z.looseObject({
      forMs: z
        .number("a number of milliseconds")
        .optional()
        .describe("Undo it after this much of the cluster's time."),
    }),
    bodyExtends: ref("FaultSpec"),
    passesUnknownFields: true,
    refusesNull: true,
    reply: ref("Fault"),
    status: 201,
    errors: [409],
    async handle({ cluster, lab }, { forMs, ...fields }) {
      checkFault(lab?.nodes, fields);
      const spec = withLeaderName(parseFaultSpec(fields), cluster);
      return describeActive(await cluster.fault(spec, forMs === undefined ? {} : { forMs }));
    },
  }),
  route("DELETE /api/faults", {
    summary: "Undoes every fault.",
    reply: listOf(ref("Fault")),
    async handle(context) {
      for (const fault of getFaults(context).toReversed()) await fault.undo();
      return describeFaults(context);
    },
  }),
  route("DELETE /api/faults/{id}", {
    summary: "Undoes a fault.",
    params: { id: "Its id, such as fault-1." },
    reply: listOf(ref("Fault")),
    errors: [404],
    async handle(context) {
      const { id } = context.params;
      const fault = getFaults(context).find((active) => active.id === id);
      if (fault === undefined) throw notFound(`no active fault has the id ${id}`);
      await fault.undo();
      return describeFaults(context);
    },
  }),
  route("GET /api/faults/kinds", {
    summary: "The kinds of faults with their fields.",
    reply: listOf(ref("FaultKind")),
    handle: () =>
      faultNames.map((kind) => {
        const { on, summary, runtimes } = faultKinds[kind];
        return { kind, on, summary, fabrics: runtimes, fields: fieldsOfFault(kind) };
      }),
  }),
  route("POST /api/etcd/{action}", {
    summary: "Stops or starts the cluster's own etcd.",
    params: { action: "stop or start." },
    actions: ["stop", "start"],
    reply: ref("Snapshot"),
    errors: [404, 409],
    async handle({ cluster, lab, params }) {
      await (params.action === "stop" ? cluster.etcd.stop() : cluster.etcd.start());
      return takeSnapshot({ cluster, lab });
    },
  }),
];
