import * as z from "zod";
import { allRuntimes, type FaultKind } from "../common/fault-kind.ts";
import { errorCodeField, errorMessageField, rpcFields } from "../common/fields.ts";

const schema = z.strictObject({
  kind: z.literal("rpcError"),
  method: rpcFields.method,
  code: errorCodeField,
  message: errorMessageField,
  rate: rpcFields.rate,
  count: rpcFields.count,
});

/** Makes etcd reject the requests of a method without executing them. */
export const rpcError: FaultKind<typeof schema> = {
  schema,
  on: "etcd",
  runtimes: allRuntimes,
  summary: "etcd returns an error for a method",
  describe: ({ method, code }) => `etcd returns ${code} for ${method}`,
  start: ({ kind: _kind, message, ...fault }, targets) =>
    targets.strikeRpc({ ...fault, ...(message !== undefined && { text: message }) }),
};
