import type { Bytes } from "@leaderlab/election-core";
import type { EtcdUnaryRequest } from "./etcd-messages.ts";

const decode = (bytes: Bytes) => Buffer.from(bytes).toString("utf8");

/** Returns a short label for a request's entry in the raft log, or undefined if it writes nothing. */
export function describeWrite({ method, request }: EtcdUnaryRequest): string | undefined {
  switch (method) {
    case "LeaseGrant":
      return "grant lease";
    case "LeaseRevoke":
      return "revoke lease";
    case "DeleteRange":
      return `delete ${decode(request.key)}`;
    case "Txn": {
      const write = request.success.find(({ kind }) => kind !== "range");
      if (write === undefined) return undefined;
      const key = decode(write.request.key);
      if (write.kind !== "put") return `delete ${key}`;
      // The key of an election or a lock ends in its lease ID.
      if (write.request.lease) return `put ${key.replace(/[^/]*$/, "…")}`;
      return `put ${key} = ${decode(write.request.value)}`;
    }
    default:
      return undefined;
  }
}
