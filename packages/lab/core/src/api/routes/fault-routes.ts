import { describeActive, withLeaderName } from "@leaderlab/cluster-core";
import { faultKinds, faultNames, fieldsOfFault, parseFaultSpec } from "@leaderlab/cluster-faults";
import * as z from "zod";
import { notFound } from "../../messages/refusals.ts";
import { listOf } from "../schemas/json-schema.ts";
import { ref } from "../schemas/schemas.ts";
import { route } from "./route.ts";

/** The routes for fault injection. */
export const faultRoutes = [
  route("GET /api/faults", {
    summary: "The active faults.",
    reply: listOf(ref("Fault")),
    handle: ({ cluster }) => cluster.faults.map(describeActive),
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
    unknownFields: "pass",
    refusesNull: true,
    reply: ref("Fault"),
    status: 201,
    errors: [409],
    async handle({ cluster }, { forMs, ...fields }) {
      const spec = withLeaderName(parseFaultSpec(fields), cluster);
      return describeActive(await cluster.fault(spec, forMs === undefined ? {} : { forMs }));
    },
  }),
  route("DELETE /api/faults", {
    summary: "Undoes every fault.",
    reply: listOf(ref("Fault")),
    async handle({ cluster }) {
      for (const fault of cluster.faults.toReversed()) await fault.undo();
      return cluster.faults.map(describeActive);
    },
  }),
  route("DELETE /api/faults/{id}", {
    summary: "Undoes a fault.",
    params: { id: "Its id, such as fault-1." },
    reply: listOf(ref("Fault")),
    errors: [404],
    async handle({ cluster, params: { id } }) {
      const fault = cluster.faults.find((active) => active.id === id);
      if (fault === undefined) throw notFound(`no active fault has the id ${id}`);
      await fault.undo();
      return cluster.faults.map(describeActive);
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
    async handle({ cluster, params }) {
      await (params.action === "stop" ? cluster.etcd.stop() : cluster.etcd.start());
      return cluster.snapshot();
    },
  }),
];
