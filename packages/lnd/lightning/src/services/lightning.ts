import * as lnd from "@leaderlab/proto/lnd";
import { type Implementation, implement } from "@leaderlab/rpc";
import type { HandlerDeps } from "./handler-deps.ts";
import { backupHandlers } from "./lightning/backup-handlers.ts";
import { chainHandlers } from "./lightning/chain-handlers.ts";
import { channelHandlers } from "./lightning/channel-handlers.ts";
import { closingHandlers } from "./lightning/closing-handlers.ts";
import { feeHandlers } from "./lightning/fee-handlers.ts";
import { graphHandlers } from "./lightning/graph-handlers.ts";
import { invoiceHandlers } from "./lightning/invoice-handlers.ts";
import { macaroonHandlers } from "./lightning/macaroon-handlers.ts";
import { messageHandlers } from "./lightning/message-handlers.ts";
import { nodeHandlers } from "./lightning/node-handlers.ts";
import { openingHandlers } from "./lightning/opening-handlers.ts";
import { paymentHandlers } from "./lightning/payment-handlers.ts";
import { peerHandlers } from "./lightning/peer-handlers.ts";
import { policyHandlers } from "./lightning/policy-handlers.ts";
import { sendingHandlers } from "./lightning/sending-handlers.ts";

/** Creates the simulated part of lnd's Lightning service. */
export function createLightningService(deps: HandlerDeps): Implementation {
  return implement(lnd.lightning, {
    ...nodeHandlers(deps),
    ...chainHandlers(deps),
    ...channelHandlers(deps),
    ...openingHandlers(deps),
    ...closingHandlers(deps),
    ...policyHandlers(deps),
    ...feeHandlers(deps),
    ...sendingHandlers(deps),
    ...peerHandlers(deps),
    ...graphHandlers(deps),
    ...backupHandlers(deps),
    ...invoiceHandlers(deps),
    ...paymentHandlers(deps),
    ...macaroonHandlers(deps),
    ...messageHandlers(deps),
  });
}
