import { checkOptions, invalidType, is } from "@leaderlab/options";
import { quoteInput } from "@leaderlab/text";
import type { NamedFlow } from "./harness/harness.ts";
import type { StandardFlow } from "./harness/steps.ts";
import type { Flow } from "./model/flow.ts";
import { basicFlows } from "./standard/basic-flows.ts";
import { boundaryFlows } from "./standard/boundary-flows.ts";
import { depositFlows } from "./standard/deposit-flows.ts";
import { linkFlows } from "./standard/link-flows.ts";
import { onChainDepositFlows } from "./standard/on-chain-deposit-flows.ts";
import { onChainWithdrawalFlows } from "./standard/on-chain-withdrawal-flows.ts";
import { ownInvoiceFlows } from "./standard/own-invoice-flows.ts";
import { pageFlow } from "./standard/page-flow.ts";
import { payoutFlows } from "./standard/payout-flows.ts";
import { raceFlows } from "./standard/race-flows.ts";
import { releasedFlows } from "./standard/released-flows.ts";
import { restartFlow } from "./standard/restart-flow.ts";
import { tradeFlows } from "./standard/trade-flows.ts";
import { withdrawalFlows } from "./standard/withdrawal-flows.ts";

const standardFlows: Readonly<Record<string, StandardFlow>> = {
  ...basicFlows,
  ...depositFlows,
  ...releasedFlows,
  ...withdrawalFlows,
  ...ownInvoiceFlows,
  ...raceFlows,
  ...boundaryFlows,
  ...linkFlows,
  ...onChainDepositFlows,
  ...onChainWithdrawalFlows,
  ...tradeFlows,
  ...payoutFlows,
  restart: restartFlow,
  "deposit beyond the first page of a list": pageFlow,
};

/** Returns a standard flow, even if the user has replaced it. */
export const getStandardFlow = (name: string): NamedFlow => ({
  ...(standardFlows[name] as StandardFlow),
  name,
});

/** A flow, and whether this run sweeps it. */
export interface PlannedFlow extends NamedFlow {
  readonly isSwept: boolean;
}

/**
 * Lists the standard flows and the user's own, which replace any of the same name. Those that are
 * swept come last, because they take the longest. `mode` is the value of the variable SWEEP.
 */
export function listFlows(own: Readonly<Record<string, Flow>>, mode: string): PlannedFlow[] {
  if (!["", "all", "none"].includes(mode))
    throw invalidType(`SWEEP must be all or none, or not be set, but it is ${quoteInput(mode)}.`);
  for (const [name, flow] of Object.entries(own)) {
    const table = { run: is.required(is.callback), funded: is.integer(0, 2), sweep: is.boolean };
    checkOptions<Flow>(`flowContract: the flow ${quoteInput(name)}`, flow, table);
  }
  const flows = Object.entries({ ...standardFlows, ...own }).map(([name, flow]) => ({
    ...flow,
    name,
    isSwept: mode !== "none" && (flow.sweep ?? mode === "all"),
  }));
  return [...flows.filter(({ isSwept }) => !isSwept), ...flows.filter(({ isSwept }) => isSwept)];
}
