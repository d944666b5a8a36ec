import type { Clock } from "@leaderlab/clock";
import {
  createChainNetwork,
  createLightningNetwork,
  type LightningNetwork,
} from "@leaderlab/lnd-lightning";

interface NetworkChoice {
  readonly lightning?: LightningNetwork | undefined;
  readonly chain?: boolean | undefined;
  readonly directPayments?: boolean | undefined;
}

/**
 * Returns the payment network that the options ask for. A shared network keeps its own way to pay,
 * unless `directPayments` is set.
 */
export async function chooseNetwork(
  { lightning, chain, directPayments }: NetworkChoice,
  clock: Clock,
): Promise<LightningNetwork> {
  const network = lightning ?? (chain ? await createChainNetwork(clock) : createLightningNetwork());
  return { ...network, directPayments: directPayments ?? lightning?.directPayments ?? false };
}
