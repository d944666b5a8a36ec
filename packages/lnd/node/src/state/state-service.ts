import * as lnd from "@leaderlab/proto/lnd";
import { type Call, type Implementation, implement } from "@leaderlab/rpc";
import type { StateHub } from "./state-hub.ts";

/**
 * Creates lnd's State service, which probes and proxies use to find the leader. It is the only
 * service that is available in every state, and it needs no macaroon. A follower reports
 * WAITING_TO_START until it is elected.
 */
export function createStateService(getHub: (call: Call) => StateHub): Implementation {
  return implement(lnd.state, {
    GetState: (_request, call) => ({ state: getHub(call).state }),
    async *SubscribeState(_request, call) {
      for await (const state of getHub(call).subscribe(call.signal)) yield { state };
    },
  });
}
