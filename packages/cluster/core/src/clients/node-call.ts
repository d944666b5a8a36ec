import * as z from "zod";
import { spanSchema } from "../time/span-schema.ts";

/** The schema of a scenario's `call` step. */
export const nodeCallSchema = z.strictObject({
  node: z.string().min(1).describe("the node to call"),
  method: z.enum(["GetInfo", "AddInvoice"]),
  deadline: spanSchema.exactOptional().describe("the client's timeout; default 45s"),
  repeatFor: spanSchema
    .exactOptional()
    .describe("keeps calling for this long, and records only the results that change"),
});

/** A client's call to one node. */
export type NodeCall = z.infer<typeof nodeCallSchema>;
