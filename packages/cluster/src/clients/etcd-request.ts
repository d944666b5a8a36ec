import * as z from "zod";
import { spanSchema } from "../time/span-schema.ts";

const key = z.string().min(1).max(1000);
const member = z.string().min(1);

/** What all requests have. */
const shared = {
  by: z
    .string()
    .regex(/^[a-z][a-z0-9-]{0,30}$/, { error: "is made of a to z, 0 to 9 and -" })
    .exactOptional()
    .describe("the client's name; default: app"),
  at: z
    .union([member, z.array(member).min(1).max(7)])
    .exactOptional()
    .describe("the member that is asked, or several, one for each attempt; default: the first"),
  attempts: z.int().min(1).max(100).exactOptional().describe("until one succeeds; default 1"),
};

const deadline = spanSchema
  .exactOptional()
  .describe("how long an attempt may take; default 30s, and for ever for a lock");

/** What a client asks of etcd. */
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
    ...shared,
  }),
  z.strictObject({
    get: key,
    serializable: z
      .boolean()
      .exactOptional()
      .describe("true: the member answers from its own copy, without asking the others"),
    deadline,
    ...shared,
  }),
  z.strictObject({
    watch: key,
    requireLeader: z
      .boolean()
      .exactOptional()
      .describe("true: the watch ends when its member has no leader (WithRequireLeader in Go)"),
    ...shared,
  }),
  z.strictObject({
    lock: key,
    ttl: spanSchema.describe("of the lease that holds the lock, in whole seconds"),
    deadline,
    ...shared,
  }),
]);

/** What a client asks of etcd: one of four forms. */
export type EtcdRequest = z.infer<typeof etcdRequestSchema>;
