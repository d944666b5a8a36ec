import { formatSeconds } from "@leaderlab/clock";
import * as z from "zod";
import { allRuntimes, type FaultKind } from "../common/fault-kind.ts";
import { msField } from "../common/fields.ts";

const schema = z.strictObject({
  kind: z.literal("etcdDown"),
  stopMs: msField
    .exactOptional()
    .describe(
      "how long the process takes to exit; with a stream open, real etcd takes 7000 after SIGTERM; default 0",
    ),
  member: z
    .string()
    .min(1)
    .exactOptional()
    .describe("the name of a member, such as etcd-2; default all"),
});

/**
 * Stops etcd. Undoing the fault restarts it with its data, once the old process has exited. As in
 * real etcd, every lease is then reset to its full TTL.
 */
export const etcdDown: FaultKind<typeof schema> = {
  schema,
  on: "etcd",
  runtimes: allRuntimes,
  summary: "etcd is stopped, and started again when the fault is undone",
  describe: ({ stopMs = 0, member = "etcd" }) =>
    stopMs === 0
      ? `${member} is down`
      : `${member} is down, and takes ${formatSeconds(stopMs)} to end`,
  start: ({ stopMs = 0, member }, targets) =>
    member === undefined ? targets.stopEtcd(stopMs) : targets.stopEtcd(stopMs, member),
};
