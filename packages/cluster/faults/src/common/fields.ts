import { statusCodes } from "@leaderlab/rpc";
import * as z from "zod";
import { parseLinkName } from "./link-name.ts";

/** The maximum delay: one day, in milliseconds. */
const maxMs = 86_400_000;

/** The `link` field of link faults. */
export const linkField = z
  .string()
  .refine((text) => parseLinkName(text) !== undefined, {
    error:
      'expected FROM:TO, such as "lnd-1:etcd" or "etcd-1:etcd-2": FROM is a node, a member of etcd, client, proxy or *, TO is etcd, a member or a node',
  })
  .describe(
    "FROM:TO, such as lnd-1:etcd, or etcd-1:etcd-2 between members of etcd; FROM is a node, client, proxy or *, TO is etcd or a node",
  );

/** The `direction` field of link faults. The client is the side that opened the connection. */
export const directionField = z
  .enum(["both", "toServer", "toClient"])
  .exactOptional()
  .describe("the affected direction; default both");

/** The `node` field of node faults. */
export const nodeField = z.string().min(1).describe("the name of a node, or of a member of etcd");

/** A duration in milliseconds, from 0 to one day. */
export const msField = z.number().min(0).max(maxMs);

/** A probability above 0 and up to 1. */
export const rateField = z.number().gt(0).max(1).describe("the probability, above 0 and up to 1");

/** The name of a gRPC status code other than OK. */
export type ErrorCode = Exclude<keyof typeof statusCodes, "OK">;

/** The `code` field of faults that return an error. */
export const errorCodeField = z
  .enum(Object.keys(statusCodes).filter((code): code is ErrorCode => code !== "OK"))
  .describe("the gRPC status code, such as UNAVAILABLE");

/** The `message` field of faults that return an error. */
export const errorMessageField = z.string().max(1000).exactOptional();

/** The fields of faults inside etcd, which select the affected requests. */
export const rpcFields = {
  method: z
    .string()
    .min(1)
    .describe("Put, KV/Put, etcdserverpb.KV/Put, KV/* or * for every method of etcd"),
  rate: rateField.exactOptional(),
  count: z
    .int()
    .min(1)
    .exactOptional()
    .describe("the maximum number of affected requests; default all"),
};
