import { type LndState, lndStates, stateTable } from "@leaderlab/lnd-timing";
import type * as lnd from "@leaderlab/proto/lnd";
import type { LndRelease } from "@leaderlab/proto/lnd-history";
import { LndError } from "../errors/index.ts";
import { hasChange } from "../versions/version-changes.ts";

/** A state that lnd's State service reports. */
export type WalletState = LndState & lnd.WalletState;

/** Maps each state to its number in `lnrpc.WalletState`, in ascending order. */
export const walletStates = Object.fromEntries(
  lndStates
    .map((state) => [state, stateTable[state].number] as const)
    .toSorted(([, a], [, b]) => a - b),
) as { readonly [S in lnd.WalletState]: (typeof stateTable)[S]["number"] };

/** Returns whether lnd can go directly from one state to the other. */
export function canTransition(from: WalletState, to: WalletState): boolean {
  const next: readonly WalletState[] = stateTable[from].next;
  return next.includes(to);
}

const stateService = "lnrpc.State";
const unlockerService = "lnrpc.WalletUnlocker";
/** StopDaemon is allowed early, so that a node that is stuck during startup can be stopped. */
const stopDaemon = "/lnrpc.Lightning/StopDaemon";

/**
 * Returns the error for a call that the state does not allow, or undefined. `path` is the method's
 * full path, such as `/lnrpc.Lightning/GetInfo`. lnd checks this before the macaroon.
 *
 * Mirrors: lnd rpcperms/interceptor.go checkRPCState.
 */
export function checkRpcAllowed(
  state: WalletState,
  path: string,
  release: LndRelease,
): LndError | undefined {
  const service = getServiceName(path);
  if (service === stateService) return undefined;
  const isUnlocker = service === unlockerService;
  switch (stateTable[state].allows) {
    case "nothing":
      return new LndError("waitingToStart");
    case "walletCreation":
      return isUnlocker ? undefined : new LndError("walletNotCreated");
    case "unlock":
      return isUnlocker ? undefined : new LndError("walletLocked");
    case "stop":
      if (isUnlocker) return new LndError("walletUnlocked");
      return path === stopDaemon && hasChange(release, "stopWhileUnlocked")
        ? undefined
        : new LndError("rpcStarting");
    case "everything":
      return isUnlocker ? new LndError("walletUnlocked") : undefined;
  }
}

/**
 * Returns whether a method requires a macaroon. State and WalletUnlocker do not, because they must
 * work before any macaroon exists. Mirrors: lnd rpcperms/interceptor.go macaroonWhitelist.
 */
export function needsMacaroon(path: string): boolean {
  const service = getServiceName(path);
  return service !== stateService && service !== unlockerService;
}

/** Returns `lnrpc.State` for `/lnrpc.State/GetState`. */
function getServiceName(path: string): string {
  return path.slice(1, path.lastIndexOf("/"));
}
