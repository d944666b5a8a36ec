import * as z from "zod";
import { allRuntimes, type FaultKind } from "../common/fault-kind.ts";
import { nodeField } from "../common/fields.ts";

const schema = z.strictObject({ kind: z.literal("pause"), node: nodeField });

/**
 * Pauses the process, like SIGSTOP. When the fault is undone, it continues as if no time had
 * passed.
 */
export const pause: FaultKind<typeof schema> = {
  schema,
  on: "node",
  runtimes: allRuntimes,
  summary: "the node's process is paused, as with SIGSTOP",
  describe: ({ node }) => `${node} is paused`,
  start: ({ node }, targets) => targets.pauseNode(node),
};
