import {
  describeOthers,
  type NodeView,
  selectVisibleNodes,
  servesWithoutElection,
  viewNodes,
} from "../../view/node-view.ts";
import { viewChannelAndPeer, viewChannelCopy, viewLateWrite } from "./channel-parts.ts";
import { type RouteView, viewClients, viewDatabase, viewRoute } from "./client-parts.ts";
import {
  type DrawingInput,
  formatLeft,
  namesAny,
  type Part,
  type ServiceBox,
} from "./drawing-input.ts";
import { type KeyPart, viewEtcd, viewKeys, viewMemberParts } from "./etcd-parts.ts";
import { type LinkView, showsKeepAlives, viewLink } from "./link-parts.ts";
import { type NodeBox, viewBox, viewLeaderCheck, viewSession, viewWallet } from "./node-parts.ts";
import { viewRecordAndPayee } from "./payment-parts.ts";

/** One node with its link and its keys. */
export interface NodeRow extends RouteView {
  readonly box: NodeBox;
  readonly wallet: Part | undefined;
  readonly channelCopy: Part | undefined;
  readonly session: Part | undefined;
  readonly leaderCheck: Part | undefined;
  readonly link: LinkView;
  /** The member at the end of the link. Undefined for a single-member etcd. */
  readonly member: Part | undefined;
  /** Empty without an election, and if the lesson names no key or lease. */
  readonly keys: readonly KeyPart[];
}

/** The drawing of a lesson with lnd nodes at one time. */
export interface LndDrawing {
  readonly nodesTitle: string;
  readonly linksTitle: string;
  readonly clients: ServiceBox | undefined;
  readonly rows: readonly NodeRow[];
  /** Summarizes the nodes without a row. */
  readonly others: string | undefined;
  /** Undefined if neither keys nor members are drawn. */
  readonly etcd: Part | undefined;
  /** The members that no row links to. */
  readonly otherMembers: readonly Part[];
  /** What is behind the nodes: their database or payment record, and the peer that they pay. */
  readonly stores: readonly ServiceBox[];
}

const minRows = 3;

/** Describes everything that the drawing shows. */
export function viewDrawing(input: DrawingInput): LndDrawing {
  const { state, mechanism, labels } = input;
  const views = viewNodes(state);
  const shown = chooseRows(views, input.parts);
  const members = viewMemberParts(input);
  const hasElection = !state.nodes.some(servesWithoutElection);
  const hasKeys =
    hasElection && (input.parts.length === 0 || namesAny(input, "key", "lease", "watch"));
  // The channel drawing already includes the database.
  const database = input.parts.includes("channel") ? undefined : viewDatabase(input);
  const rows = state.nodes.flatMap((node, index) => {
    const view = views[index];
    if (view === undefined || !shown.has(view)) return [];
    const participant = mechanism?.participants.find(({ name }) => name === node.name);
    const facts = { node, view, participant };
    return {
      ...viewRoute(node.name, input),
      box: viewBox(facts, input),
      wallet: viewWallet(facts, input),
      channelCopy: viewChannelCopy(node.name, input),
      session: viewSession(facts, input),
      leaderCheck: viewLeaderCheck(facts, input),
      link: { ...viewLink(facts, input), ...viewLateWrite(node.name, input) },
      member: members.find(({ shows }) => shows === node.member),
      keys: hasKeys ? viewKeys(facts, input) : [],
    };
  });
  const others = views.filter((view) => !shown.has(view));
  const everyMs = showsKeepAlives(input) ? mechanism?.keepAliveEveryMs : undefined;
  return {
    nodesTitle: labels?.nodes ?? (views.length === 1 ? "lnd" : "lnd nodes sharing one wallet"),
    linksTitle: everyMs === undefined ? "" : `keep-alives, due every ${formatLeft(everyMs)}`,
    clients: viewClients(input),
    rows,
    others: others.length === 0 ? undefined : describeOthers(others),
    etcd: hasKeys || members.length > 0 ? viewEtcd(input) : undefined,
    otherMembers: members.filter((member) => !rows.some((row) => row.member === member)),
    stores: [
      ...(database ? [database] : []),
      ...(input.parts.includes("record") ? viewRecordAndPayee(input) : []),
      ...(input.parts.includes("channel") ? viewChannelAndPeer(input) : []),
    ],
  };
}

/** Chooses the nodes that the lesson names, and then the most important of the others. */
function chooseRows(views: readonly NodeView[], parts: readonly string[]): ReadonlySet<NodeView> {
  const named = views.filter(({ name }) => parts.some((part) => part.split(".")[0] === name));
  const candidates = new Set([...named, ...selectVisibleNodes(views)]);
  return new Set([...candidates].slice(0, Math.max(minRows, named.length)));
}

/** Describes the drawing in sentences, for screen readers. */
export function describeDrawing(drawing: LndDrawing): readonly string[] {
  const { clients, rows, others, etcd, otherMembers, stores } = drawing;
  const label = (name: string, part?: Part) => part?.text && `${name}: ${part.text}`;
  const describeBox = (box: ServiceBox) => [label(box.title, box), ...(box.entries ?? [])];
  const describeKey = ({ place, states, text, lease }: KeyPart) => {
    if (place === undefined) return [text, lease.text].filter(Boolean).join(", ");
    return `${states.includes("stale") ? "Stale key" : "Key"}: number ${place} in line, lease: ${lease.text}`;
  };
  return [
    clients ? describeBox(clients) : [],
    ...rows.map(({ box, session, leaderCheck, link, member, keys, probe, request, ...row }) => [
      label(box.shows, box),
      box.note,
      row.wallet?.text,
      row.channelCopy?.text,
      probe?.text,
      label(request?.states.includes("claim") ? "Wallet" : "Requests", request),
      label("Session", session),
      leaderCheck?.text,
      label("Link to etcd", link),
      label("Keep-alives", link.keepAlives),
      link.backoff?.text,
      link.watch && `${box.shows} ${link.watch.text}`,
      member && label(`Its member, ${member.shows}`, member),
      ...keys.map(describeKey),
    ]),
    [others],
    [etcd?.text, ...otherMembers.map((member) => label(member.shows, member))],
    ...stores.map(describeBox),
  ]
    .map((phrases) => phrases.filter(Boolean).join(". "))
    .filter((sentence) => sentence !== "")
    .map((sentence) => `${sentence}.`);
}
