import * as z from "zod";
import { defineLinkFault } from "../common/link-fault.ts";

/** A lease ID in hexadecimal, as it appears at the end of an election key. */
const leaseField = z
  .string()
  .regex(/^(0x)?[0-9a-f]{1,16}$/i, {
    error: "expected a lease ID in hexadecimal, such as 6ff6a20803f08703",
  })
  .exactOptional()
  .describe("only this lease, in hexadecimal; default every lease");

/**
 * Lets the session expire while everything else works. The node keeps reading and writing, and
 * still believes that it is the leader.
 */
export const dropKeepAlives = defineLinkFault({
  kind: "dropKeepAlives",
  fields: { lease: leaseField },
  summary: "the keep-alives of all leases, or of one, are lost; everything else passes",
  describeEffect: ({ lease }) =>
    lease === undefined ? "loses keep-alives" : `loses the keep-alives of lease ${lease}`,
  toxic: ({ lease }) => {
    const id = lease === undefined ? undefined : BigInt(`0x${lease.replace(/^0x/i, "")}`);
    return {
      readsContent: true,
      openJudge:
        () =>
        ({ content }) =>
          content?.kind === "keepAlive" && (id === undefined || content.lease === id)
            ? "lose"
            : "pass",
    };
  },
});
