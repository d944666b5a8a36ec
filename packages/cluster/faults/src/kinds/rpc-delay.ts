import * as z from "zod";
import { allRuntimes, type FaultKind } from "../common/fault-kind.ts";
import { msField, rpcFields } from "../common/fields.ts";

const schema = z.strictObject({
  kind: z.literal("rpcDelay"),
  method: rpcFields.method,
  delayMs: msField.describe("how long a request waits before etcd handles it"),
  rate: rpcFields.rate,
  count: rpcFields.count,
});

/** Makes etcd delay the requests of a method. */
export const rpcDelay: FaultKind<typeof schema> = {
  schema,
  on: "etcd",
  runtimes: allRuntimes,
  summary: "etcd handles the requests of a method late",
  describe: ({ method, delayMs }) => `etcd handles ${method} ${delayMs} ms late`,
  start: ({ kind: _kind, ...fault }, targets) => targets.strikeRpc(fault),
};
