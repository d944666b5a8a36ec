import type { Ledger } from "@leaderlab/ledger";
import { describeFeatures, LndError, peerFeatures, readHex, wrapError } from "@leaderlab/lnd-node";
import type * as lnd from "@leaderlab/proto/lnd";
import { parsePublicKey } from "../../encoding/parse-public-key.ts";
import { type LightningHandlers, type LightningParts, started } from "./lightning-parts.ts";

/** Messages with lower types belong to the protocol. */
const leastCustomType = 32_768;

/** Calls about peers. Without a ledger there are none. */
export function peerHandlers(parts: LightningParts): LightningHandlers {
  const { served } = parts;
  return {
    ListPeers() {
      const { ledger, identity } = served();
      const peers = ledger?.peers.of(identity) ?? [];
      return { peers: peers.map((peer) => describePeer(ledger as Ledger, peer, identity)) };
    },
    ConnectPeer({ addr, perm }) {
      started(parts);
      if (addr === null) throw new LndError("noPeerAddress");
      const peer = parsePublicKey(readHex(addr.pubkey)).toString("hex");
      const { ledger, identity } = served();
      if (ledger === undefined) throw new LndError("notSimulated", "ConnectPeer");
      if (peer === identity) throw new LndError("selfConnection");
      const place = `${peer}@${withPort(addr.host)}`;
      if (ledger.peers.has(identity, peer)) throw new LndError("peerAlreadyConnected", place);
      if (ledger.isOnline(peer)) ledger.connect(identity, peer);
      else if (!perm) throw new LndError("connectionRefused", withPort(addr.host));
      else if (ledger.nodeOf(peer) !== undefined) ledger.peers.want(identity, peer);
      return { status: `connection to ${place} initiated` };
    },
    DisconnectPeer({ pub_key }) {
      started(parts);
      const bytes = wrapError("undecodablePeer", () => readHex(pub_key));
      const peer = wrapError("unparsablePeer", () => parsePublicKey(bytes)).toString("hex");
      const { ledger, identity } = served();
      if (ledger?.peers.has(identity, peer) !== true) {
        throw new LndError("peerNotConnected", peer);
      }
      ledger.disconnect(identity, peer);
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

function describePeer(ledger: Ledger, identity: string, own: string): lnd.PeerInput {
  const shared = ledger.channelsOf(own).filter((one) => one.status === "open" && one.has(identity));
  const sentBy = (side: string) =>
    String(shared.reduce((total, { sentMsat }) => total + (sentMsat.get(side) ?? 0n) / 1000n, 0n));
  return {
    pub_key: identity,
    address: ledger.nodeOf(identity)?.address ?? "",
    inbound: ledger.peers.hasDialed(identity, own),
    sat_sent: sentBy(own),
    sat_recv: sentBy(identity),
    sync_type: "ACTIVE_SYNC",
    ping_time: -1,
    features: describeFeatures(peerFeatures(ledger.nodeOf(identity)?.features ?? [])),
  };
}

/** lnd's port for peers is the usual one. */
function withPort(host: string): string {
  return /:\d+$/.test(host) ? host : `${host}:9735`;
}
