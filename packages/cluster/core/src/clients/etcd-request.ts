import * as z from "zod";
import { spanSchema } from "../time/span-schema.ts";

const key = z.string().min(1).max(1000);
const member = z.string().min(1);

/** The fields common to all requests. */
const commonFields = {
  by: z
    .string()
    .regex(/^[a-z][a-z0-9-]{0,30}$/, { error: "may only contain a-z, 0-9 and -" })
    .exactOptional()
    .describe("the client's name; default: app"),
  at: z
    .union([member, z.array(member).min(1).max(7)])
    .exactOptional()
    .describe("the member to send to, or a list with one per attempt; default: the first"),
  attempts: z
    .int()
    .min(1)
    .max(100)
    .exactOptional()
    .describe("the maximum number of attempts; default 1"),
};

const deadline = spanSchema
  .exactOptional()
  .describe("the timeout per attempt; default 30s, or 24h for a lock");

/** The schema of a scenario's `etcd` step. */
export const etcdRequestSchema = z.union([
  z.strictObject({
    put: key,
    value: z.string().max(10_000),
    expects: z
      .string()
      .exactOptional()
      .describe("writes only if the key still has this value: a transaction on its mod revision"),
    fencedBy: key
      .exactOptional()
      .describe(
        "a lock that this client took: writes only if etcd still has its key, with the same revision",
      ),
    deadline,
    ...commonFields,
  }),
  z.strictObject({
    get: key,
    serializable: z
      .boolean()
      .exactOptional()
      .describe("true: the member serves the read from its local data, without a quorum"),
    deadline,
    ...commonFields,
  }),
  z.strictObject({
    watch: key,
    requireLeader: z
      .boolean()
      .exactOptional()
      .describe("true: the watch ends when its member has no leader (WithRequireLeader in Go)"),
    ...commonFields,
  }),
  z.strictObject({
    lock: key,
    ttl: spanSchema.describe("the TTL of the lock's lease, in whole seconds"),
    deadline,
    ...commonFields,
  }),
]);

/** A scenario's request to etcd: a put, get, watch or lock. */
export type EtcdRequest = z.infer<typeof etcdRequestSchema>;
