import type { Cluster } from "@leaderlab/cluster-core";
import { formatSatoshis } from "@leaderlab/cluster-core/state";
import type { Counterparty } from "@leaderlab/lnd-sim";
import { pluralize } from "@leaderlab/text";

/** Wraps a counterparty to record the actions that produce no timeline event of their own. */
export function recordActions(counterparty: Counterparty, { timeline }: Cluster): Counterparty {
  const record =
    <Args extends unknown[], Result>(
      category: "money" | "fault",
      act: (...args: Args) => Promise<Result>,
      describe: (result: Result, ...args: Args) => string,
    ) =>
    async (...args: Args) => {
      const result = await act(...args);
      timeline.append({ kind: "labAction", category, description: describe(result, ...args) });
      return result;
    };
  const shorten = (hash: string) => `${hash.slice(0, 8)}…`;
  return {
    ...counterparty,
    fund: record("money", counterparty.fund, ({ txid }, to, satoshis, options) => {
      const state = options?.confirmed === false ? "unconfirmed" : "confirmed";
      return `${formatSatoshis(satoshis)} sat on chain to ${to} (${shorten(txid)}): ${state}`;
    }),
    replaceTransaction: record(
      "money",
      counterparty.replaceTransaction,
      ({ txid }, old) => `the transaction ${shorten(old)} is replaced by ${shorten(txid)}`,
    ),
    reorg: record(
      "fault",
      counterparty.reorg,
      (_result, depth = 1) => `a reorg replaces ${pluralize(depth, "block")}`,
    ),
    failNextPayment: record("fault", counterparty.failNextPayment, ({ code }) =>
      code === "IN_FLIGHT" ? "the next payment gets stuck" : `the next payment fails with ${code}`,
    ),
  };
}
