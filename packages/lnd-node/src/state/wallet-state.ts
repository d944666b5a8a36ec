import { type LndState, lndStates, stateTable } from "@leaderlab/lnd-timing";
import type * as lnd from "@leaderlab/proto/lnd";
import { LndError } from "../errors/index.ts";

/** A state of lnd's wallet. */
export type WalletState = LndState & lnd.WalletState;

/** The states with their numbers on the wire (lnrpc.WalletState), in the order of these. */
export const walletStates = Object.fromEntries(
  lndStates
    .map((state) => [state, stateTable[state].number] as const)
    .toSorted(([, one], [, other]) => one - other),
) as { readonly [S in lnd.WalletState]: (typeof stateTable)[S]["number"] };

/** Whether lnd ever changes from one state to the other. */
export function mayMove(from: WalletState, to: WalletState): boolean {
  const next: readonly WalletState[] = stateTable[from].next;
  return next.includes(to);
}

const stateService = "lnrpc.State";
const unlockerService = "lnrpc.WalletUnlocker";
/** A node that is stuck between unlocking and serving can be stopped. */
const stopDaemon = "/lnrpc.Lightning/StopDaemon";

/**
 * Why a call is refused in a state, or undefined when it is allowed. `path` is the method's full path, such as
 * `/lnrpc.Lightning/GetInfo`. lnd checks this before the macaroon.
 *
 * Mirrors: lnd rpcperms/interceptor.go checkRPCState.
 */
export function checkRpcAllowed(state: WalletState, path: string): LndError | undefined {
  const service = serviceOf(path);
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
      return path === stopDaemon ? undefined : new LndError("rpcStarting");
    case "everything":
      return isUnlocker ? new LndError("walletUnlocked") : undefined;
  }
}

/**
 * Whether a method requires a macaroon. Those of State and WalletUnlocker never do: they must work before there is a
 * wallet, and with it a macaroon. Mirrors: lnd rpcperms/interceptor.go macaroonWhitelist.
 */
export function needsMacaroon(path: string): boolean {
  const service = serviceOf(path);
  return service !== stateService && service !== unlockerService;
}

/** `lnrpc.State` of `/lnrpc.State/GetState`. */
function serviceOf(path: string): string {
  return path.slice(1, path.lastIndexOf("/"));
}
