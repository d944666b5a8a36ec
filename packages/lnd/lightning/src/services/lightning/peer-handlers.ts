import { LinkedAbortController } from "@leaderlab/clock";
import type { Ledger } from "@leaderlab/ledger";
import {
  describeFeatures,
  hasChange,
  LndError,
  peerFeatures,
  readHex,
  wrapError,
} from "@leaderlab/lnd-node";
import type * as lnd from "@leaderlab/proto/lnd";
import { acceptsPeersAt, parsePeerAddress } from "../../channels/peer-address.ts";
import { parsePublicKey } from "../../encoding/parse-public-key.ts";
import { readVertex } from "../../htlc/check-limits.ts";
import type { NodeServices } from "../../node/node-services.ts";
import { waitForPeer } from "../../node/wait-for-peer.ts";
import { type HandlerDeps, type LightningHandlers, requireStarted } from "../handler-deps.ts";

/** Message types below this are reserved for the protocol. */
const minCustomType = 32_768;
/** lnd's first backoff for a peer that it lost: twice `--minbackoff`. */
const redialMs = 2000;

/** Returns the peer handlers. Without a ledger there are no peers. */
export function peerHandlers(deps: HandlerDeps): LightningHandlers {
  const { getServices } = deps;
  return {
    ListPeers() {
      const { ledger, connections } = getServices();
      const peers = connections?.peers ?? [];
      return { peers: peers.map((peer) => describePeer(ledger as Ledger, peer, getServices())) };
    },
    async ConnectPeer({ addr, perm }) {
      requireStarted(deps);
      if (addr === null) throw new LndError("noPeerAddress");
      const peer = parsePublicKey(readHex(addr.pubkey)).toString("hex");
      const { ledger, identity, connections } = getServices();
      if (ledger === undefined) throw new LndError("notSimulated", "ConnectPeer");
      if (peer === identity) throw new LndError("selfConnection");
      const address = parsePeerAddress(addr.host);
      if (connections?.has(peer)) {
        throw new LndError("peerAlreadyConnected", `${peer}@${ledger.nodeOf(peer)?.address}`);
      }
      if (!perm) await waitForPeer(peer, getServices());
      await connections?.reconnectAfterBackoff();
      const dialError = findDialError(ledger, peer, address);
      if (dialError === undefined) ledger.connect(identity, peer, false);
      // A permanent connection is retried in the background, so its caller sees no error.
      else if (!perm) throw dialError;
      if (perm && ledger.nodeOf(peer)) ledger.peers.redial(identity, peer);
      return { status: `connection to ${peer}@${address.text} initiated` };
    },
    DisconnectPeer({ pub_key }) {
      requireStarted(deps);
      const bytes = wrapError("undecodablePeer", () => readHex(pub_key));
      const peer = wrapError("unparsablePeer", () => parsePublicKey(bytes)).toString("hex");
      const { ledger, identity } = getServices();
      if (!ledger || !getServices().connections?.has(peer)) {
        throw new LndError("peerNotConnected", peer);
      }
      const willRedial = redials(ledger, peer, identity);
      ledger.disconnect(identity, peer);
      if (willRedial) scheduleRedial(ledger, peer, getServices());
      return { status: "disconnect initiated" };
    },
    SendCustomMessage({ peer, type: wideType, data }) {
      const [to, type] = [readVertex(peer), wideType & 0xffff];
      const { ledger, identity } = getServices();
      if (!ledger || !getServices().connections?.has(to)) throw new LndError("peerUnknown");
      if (type < minCustomType) throw new LndError("customMessageType", type);
      ledger.sendMessage(identity, to, type, data);
      return { status: "message sent successfully" };
    },
    SubscribeCustomMessages: (_request, call) =>
      getServices().streams.messages.subscribe(call.signal),
    SubscribePeerEvents: (_request, call) => getServices().streams.peers.subscribe(call.signal),
  };
}

/** Returns the error of dialing `peer` at `address`, or undefined if it accepts the connection. */
function findDialError(
  ledger: Ledger,
  peer: string,
  address: ReturnType<typeof parsePeerAddress>,
): LndError | undefined {
  const target = ledger.nodeOf(peer);
  const listeners = ledger.nodes.filter(
    (node) =>
      ledger.isOnline(node.identity) &&
      (ledger.peers.ignoresPorts ? node === target : acceptsPeersAt(node, address)),
  );
  if (target && !target.frozen && listeners.includes(target)) return undefined;
  // Nodes that all use the default port would have to be on different hosts.
  const isOtherNode = listeners.length === 1 && !(target && acceptsPeersAt(target, address));
  return isOtherNode
    ? new LndError("handshakeClosed")
    : new LndError("connectionRefused", address.text);
}

function describePeer(
  ledger: Ledger,
  identity: string,
  { identity: localKey, flaps, invoiceDeps: { release } }: NodeServices,
): lnd.PeerInput {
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
  const countsFlaps = sharedChannels.length > 0 || !hasChange(release, "flapCount");
  const flap = countsFlaps ? flaps.get(identity) : undefined;
  return {
    pub_key: identity,
    onion_message_stats: {},
    flap_count: flap?.count ?? 0,
    last_flap_ns: String(BigInt(Math.floor(flap?.lastUnixMs ?? 0)) * 1_000_000n),
    address: ledger.nodeOf(identity)?.address ?? "",
    inbound: ledger.peers.hasDialed(identity, localKey),
    sat_sent: sentBy(localKey),
    sat_recv: sentBy(identity),
    sync_type: "ACTIVE_SYNC",
    ping_time: -1,
    features: describeFeatures(peerFeatures(ledger.nodeOf(identity)?.features ?? [])),
  };
}

/** Whether `from` dials `to` again after losing it: it must want to, and know an address. */
function redials(ledger: Ledger, from: string, to: string): boolean {
  const graph = ledger.gossip.viewOf(from);
  const hasChannel = ledger
    .channelsOf(from)
    .some((channel) => channel.has(to) && channel.status !== "closed");
  const hasAddress =
    ledger.peers.hasDialed(from, to) || Boolean(graph.announcementOf(to)?.addresses.length);
  return hasAddress && (hasChannel || ledger.peers.redials(from, to));
}

function scheduleRedial(
  ledger: Ledger,
  peer: string,
  { identity, clock, stopping }: NodeServices,
): void {
  const redial = new LinkedAbortController(stopping);
  clock
    .sleep(redialMs, redial.signal)
    .then(() => waitForPeer(peer, { ledger, clock, stopping }))
    .then(
      () =>
        ledger.isOnline(peer) && ledger.isOnline(identity) && ledger.connect(peer, identity, false),
      // The node has stopped. Peers with a channel reconnect when it starts again.
      () => {},
    )
    .finally(() => redial.unlink());
}
