import * as lnd from "@leaderlab/proto/lnd";
import { type Implementation, implement } from "@leaderlab/rpc";
import { createChainKit, createChainNotifier } from "./chain-services.ts";
import type { HandlerDeps } from "./handler-deps.ts";
import { inactiveServices } from "./inactive-services.ts";
import { createPeersService } from "./peers.ts";
import { createSigner } from "./signer.ts";
import { createWalletKit } from "./wallet-kit.ts";

/** Creates lnd's subservers, apart from Router and Invoices. */
export function createSubservers(deps: HandlerDeps): readonly Implementation[] {
  return [
    createWalletKit(deps),
    createChainKit(deps),
    createChainNotifier(deps),
    implement(lnd.autopilot, { Status: () => ({}) }),
    ...inactiveServices,
    createSigner(deps),
    createPeersService(deps),
  ];
}
