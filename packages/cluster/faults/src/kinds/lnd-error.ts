import * as z from "zod";
import { allRuntimes, FaultError, type FaultKind } from "../common/fault-kind.ts";
import { errorCodeField, errorMessageField, nodeField, rpcFields } from "../common/fields.ts";

const defaults = { code: "UNKNOWN", message: "injected by leaderlab" } as const;

const schema = z.strictObject({
  kind: z.literal("lndError"),
  method: z.string().min(1).max(200).describe("an lnd method, such as AddInvoice"),
  code: errorCodeField.exactOptional().describe(`the gRPC status code; default ${defaults.code}`),
  message: errorMessageField,
  count: rpcFields.count,
  when: z
    .enum(["before", "after"])
    .exactOptional()
    .describe("whether the call fails before or after it takes effect; default before"),
  afterResponses: z
    .int()
    .min(0)
    .exactOptional()
    .describe("how many responses of a stream arrive before the error"),
  node: nodeField.exactOptional().describe("a node or a peer; default all of your nodes"),
});

/** Makes lnd fail an app's calls of one method, as a mock would. */
export const lndError: FaultKind<typeof schema> = {
  schema,
  on: "node",
  runtimes: allRuntimes,
  summary: "lnd returns an error to your app for a method",
  describe({ node = "lnd", method, code = defaults.code, count, when, afterResponses }) {
    const times = count === undefined ? "" : count === 1 ? " once" : ` ${count} times`;
    const effect = when === "after" ? ", after it takes effect" : "";
    const moment = afterResponses ? `, in place of response ${afterResponses + 1}` : effect;
    return `${node} returns ${code} for ${method}${times}${moment}`;
  },
  start({ kind: _kind, when, afterResponses, ...fault }, targets, end) {
    if (when === "before" && afterResponses !== undefined) {
      throw new FaultError(
        "lndError: a call that fails before it takes effect has no responses. Leave out `when` or `afterResponses`.",
      );
    }
    if (targets.failCalls === undefined) throw new FaultError("lndError needs a lab or a cluster");
    const responses = afterResponses ?? (when === "after" ? 0 : undefined);
    return targets.failCalls({ ...defaults, ...fault, responses, onSpent: end });
  },
};
