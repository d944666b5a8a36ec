import { InputError, UsageError } from "@leaderlab/options";
import { quoteInput } from "@leaderlab/text";
import { LabError } from "./lab-api.ts";
import type { LabCommand } from "./lab-command.ts";

/** Implements `leaderlab withhold-replies`. */
export const withholdRepliesCommand: LabCommand = {
  form: "NODE METHOD",
  about: `Makes a node carry out your app's new calls of one method without replying. To lose a reply in a failover, use \`fail-at\` instead.

The name lnd means the leader. METHOD is a gRPC name, and covers its REST route too. The setting survives a restart of the node; \`heal\` or the METHOD none turns it off.`,
  flags: {},
  examples: ["lnd SendPaymentV2", "lnd-1 none"],
  async run({ api, args }) {
    const [node, method, ...extraArgs] = args;
    if (node === undefined || method === undefined || extraArgs.length > 0)
      throw new UsageError("expected a node and a method, such as lnd SendPaymentV2");
    const withholdReplies = method === "none" ? null : method;
    await api
      .patch(`nodes/${encodeURIComponent(node)}/knobs`, { withholdReplies })
      .catch((error) => {
        // The API's own message describes the JSON field, where none is spelled null.
        if (!(error instanceof LabError) || error.httpStatus !== 400) throw error;
        throw new InputError(
          `METHOD takes none or an lnd method that needs a macaroon, such as SendPaymentV2, not ${quoteInput(method)}`,
        );
      });
    const effect =
      withholdReplies === null
        ? "reply to all new calls"
        : `carry out new ${method} calls, but not reply`;
    return { json: { node, withholdReplies }, text: `${node} will ${effect}` };
  },
};
