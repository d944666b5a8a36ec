import type { HeldState } from "@leaderlab/check-model";
import type { WalletState } from "@leaderlab/lnd-node";
import { lndStates } from "@leaderlab/lnd-timing";

/** How to start lnd so that it stays in a state. */
export interface StartRecipe {
  readonly reaches: WalletState;
  readonly flags: readonly string[];
  /** Whether it already has a wallet. Default: true. */
  readonly hasWallet?: false;
}

/** The flag that makes lnd unlock its wallet by itself. */
export const autoUnlockFlag = "--noseedbackup";
/** lnd serves once it has caught up with the chain. */
const serving = {
  reaches: "SERVER_ACTIVE",
  flags: [autoUnlockFlag, "--sim.synced-to-chain"],
} as const;
const holdIn = (state: WalletState): StartRecipe => ({
  reaches: state,
  flags: [autoUnlockFlag, `--sim.hold-in=${state}`],
});

/** The recipe for each state. The states with a broken port have a serving node behind it. */
export const startRecipes: { readonly [S in HeldState]: StartRecipe } = {
  ...(Object.fromEntries(lndStates.map((state) => [state, holdIn(state)])) as {
    readonly [S in WalletState]: StartRecipe;
  }),
  NON_EXISTING: { reaches: "NON_EXISTING", flags: [], hasWallet: false },
  LOCKED: { reaches: "LOCKED", flags: [] },
  SERVER_ACTIVE: serving,
  /** The migration outlasts any test run. */
  migrating: { reaches: "WAITING_TO_START", flags: ["--sim.migration-time=240h"] },
  syncing: { reaches: "SERVER_ACTIVE", flags: [autoUnlockFlag] },
  "tls-changed": serving,
  /** The delay equals Kubernetes' default probe timeout. */
  slow: { ...serving, flags: [...serving.flags, "--sim.rpc-delay=*:1000ms"] },
  "stopped-leader": serving,
  "nothing-listening": serving,
  hanging: serving,
  garbage: serving,
};
