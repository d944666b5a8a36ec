import type { Ledger } from "@leaderlab/ledger";
import type * as lnd from "@leaderlab/proto/lnd";
import { LndError } from "../../errors.ts";
import { readHex } from "../../invoices/read-hex.ts";
import { describeFeatures, peerFeatures } from "../../node/features.ts";
import { parsePublicKey } from "../../payment-request/parse-public-key.ts";
import type { LightningHandlers, LightningParts } from "./lightning-parts.ts";

/** Messages with lower types belong to the protocol. */
const leastCustomType = 32_768;

/** Calls about peers. Without a ledger there are none. */
export function peerHandlers({ facts, served }: LightningParts): LightningHandlers {
  const checkServing = () => {
    if (!facts().isServing) throw new LndError("serverStarting");
  };
  return {
    ListPeers() {
      const { ledger, identity } = served();
      const peers = ledger?.peers.of(identity) ?? [];
      return { peers: peers.map((peer) => describePeer(ledger as Ledger, peer)) };
    },
    ConnectPeer({ addr }) {
      checkServing();
      if (addr === null) throw new LndError("noPeerAddress");
      const peer = parsePublicKey(readHex(addr.pubkey)).toString("hex");
      const { ledger, identity } = served();
      if (ledger === undefined) throw new LndError("notSimulated", "ConnectPeer");
      if (peer === identity) throw new LndError("selfConnection");
      if (!ledger.isOnline(peer)) throw new LndError("connectionRefused", withPort(addr.host));
      const place = `${peer}@${withPort(addr.host)}`;
      if (!ledger.connect(identity, peer)) throw new LndError("peerAlreadyConnected", place);
      return { status: `connection to ${place} initiated` };
    },
    DisconnectPeer({ pub_key }) {
      checkServing();
      const bytes = restated("undecodablePeer", () => readHex(pub_key));
      restated("unparsablePeer", () => parsePublicKey(bytes));
      const { ledger, identity } = served();
      if (ledger?.peers.has(identity, pub_key) !== true) {
        throw new LndError("peerNotConnected", pub_key);
      }
      ledger.disconnect(identity, pub_key);
      return { status: "disconnect initiated" };
    },
    SendCustomMessage({ peer, type, data }) {
      const to = parsePublicKey(peer).toString("hex");
      if (type < leastCustomType) throw new LndError("customMessageType", leastCustomType);
      const { ledger, identity } = served();
      if (ledger?.sendMessage(identity, to, type, data) !== true) throw new LndError("peerUnknown");
      return { status: "message sent successfully" };
    },
    SubscribeCustomMessages: (_request, call) => served().streams.messages.subscribe(call.signal),
    SubscribePeerEvents: (_request, call) => served().streams.peers.subscribe(call.signal),
  };
}

function describePeer(ledger: Ledger, identity: string): lnd.PeerInput {
  return {
    pub_key: identity,
    address: ledger.nodeOf(identity)?.address ?? "",
    sync_type: "ACTIVE_SYNC",
    ping_time: -1,
    features: describeFeatures(peerFeatures(ledger.nodeOf(identity)?.features ?? [])),
  };
}

/** lnd's port for peers is the usual one. */
function withPort(host: string): string {
  return /:\d+$/.test(host) ? host : `${host}:9735`;
}

/** Runs `work` and replaces its error by another one. */
function restated<T>(reason: "undecodablePeer" | "unparsablePeer", work: () => T): T {
  try {
    return work();
  } catch (error) {
    throw error instanceof LndError ? new LndError(reason, error.message) : error;
  }
}
