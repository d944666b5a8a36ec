import type { Ledger } from "@leaderlab/ledger";
import { describeFeatures, LndError, peerFeatures, readHex, wrapError } from "@leaderlab/lnd-node";
import type * as lnd from "@leaderlab/proto/lnd";
import { parsePublicKey } from "../../encoding/parse-public-key.ts";
import { type HandlerDeps, type LightningHandlers, requireStarted } from "../handler-deps.ts";

/** Message types below this are reserved for the protocol. */
const minCustomType = 32_768;

/** Returns the peer handlers. Without a ledger there are no peers. */
export function peerHandlers(deps: HandlerDeps): LightningHandlers {
  const { getServices } = deps;
  return {
    ListPeers() {
      const { ledger, identity } = getServices();
      const peers = ledger?.peers.of(identity) ?? [];
      return { peers: peers.map((peer) => describePeer(ledger as Ledger, peer, identity)) };
    },
    ConnectPeer({ addr, perm }) {
      requireStarted(deps);
      if (addr === null) throw new LndError("noPeerAddress");
      const peer = parsePublicKey(readHex(addr.pubkey)).toString("hex");
      const { ledger, identity } = getServices();
      if (ledger === undefined) throw new LndError("notSimulated", "ConnectPeer");
      if (peer === identity) throw new LndError("selfConnection");
      const peerAddress = `${peer}@${withPort(addr.host)}`;
      if (ledger.peers.has(identity, peer)) throw new LndError("peerAlreadyConnected", peerAddress);
      if (ledger.isOnline(peer)) ledger.connect(identity, peer);
      else if (!perm) throw new LndError("connectionRefused", withPort(addr.host));
      else if (ledger.nodeOf(peer) !== undefined) ledger.peers.want(identity, peer);
      return { status: `connection to ${peerAddress} initiated` };
    },
    DisconnectPeer({ pub_key }) {
      requireStarted(deps);
      const bytes = wrapError("undecodablePeer", () => readHex(pub_key));
      const peer = wrapError("unparsablePeer", () => parsePublicKey(bytes)).toString("hex");
      const { ledger, identity } = getServices();
      if (ledger?.peers.has(identity, peer) !== true) {
        throw new LndError("peerNotConnected", peer);
      }
      ledger.disconnect(identity, peer);
      return { status: "disconnect initiated" };
    },
    SendCustomMessage({ peer, type, data }) {
      const to = parsePublicKey(peer).toString("hex");
      if (type < minCustomType) throw new LndError("customMessageType", minCustomType);
      const { ledger, identity } = getServices();
      if (ledger?.sendMessage(identity, to, type, data) !== true) throw new LndError("peerUnknown");
      return { status: "message sent successfully" };
    },
    SubscribeCustomMessages: (_request, call) =>
      getServices().streams.messages.subscribe(call.signal),
    SubscribePeerEvents: (_request, call) => getServices().streams.peers.subscribe(call.signal),
  };
}

function describePeer(ledger: Ledger, identity: string, localKey: string): lnd.PeerInput {
  const sharedChannels = ledger
    .channelsOf(localKey)
    .filter((channel) => channel.status === "open" && channel.has(identity));
  const sentBy = (side: string) =>
    String(
      sharedChannels.reduce(
        (total, { sentMsat }) => total + (sentMsat.get(side) ?? 0n) / 1000n,
        0n,
      ),
    );
  return {
    pub_key: identity,
    address: ledger.nodeOf(identity)?.address ?? "",
    inbound: ledger.peers.hasDialed(identity, localKey),
    sat_sent: sentBy(localKey),
    sat_recv: sentBy(identity),
    sync_type: "ACTIVE_SYNC",
    ping_time: -1,
    features: describeFeatures(peerFeatures(ledger.nodeOf(identity)?.features ?? [])),
  };
}

/** Adds the default peer port to a host without one. */
function withPort(host: string): string {
  return /:\d+$/.test(host) ? host : `${host}:9735`;
}
