import type { Part } from "../../mechanism/drawing/drawing-input.ts";
import { etcdStatus } from "../../view/etcd-status.ts";
import { viewStores } from "../view-stores.ts";
import { type ClientView, viewClients } from "./client-parts.ts";
import type { ClientsInput } from "./clients-input.ts";
import { type ReplicaView, viewReplica } from "./member-parts.ts";
import { type PeerLink, viewPeerLinks } from "./peer-links.ts";

/** One member, with the clients that talk to it and its links to the members below. */
export interface MemberRow extends ReplicaView {
  readonly clients: readonly ClientView[];
  readonly links: readonly PeerLink[];
}

/** The drawing of a lesson with etcd clients at one time. */
export interface ClientsDrawing {
  /** etcd as a whole, as the heading of its members. */
  readonly etcd: Part;
  /** The heading of the lock's keys, which take the place of the links. Undefined without a lock. */
  readonly keysTitle: string | undefined;
  readonly rows: readonly MemberRow[];
  /** Whether the lesson is about requests. If not, a phone leaves them out. */
  readonly namesRequests: boolean;
}

/** Describes everything that the drawing shows. */
export function viewClientsDrawing(input: ClientsInput): ClientsDrawing {
  const { hasLocks } = input.roster;
  const members = viewStores(input.state);
  const clients = viewClients(input);
  const links = hasLocks ? [] : viewPeerLinks(input);
  const leader = members.find(({ appearance }) => appearance === "leads")?.name;
  const counter = leader === undefined ? "no leader counts leases" : `${leader} counts the leases`;
  const keysTitle = members.length > 1 ? counter : "lock: the oldest key wins";
  return {
    etcd: { shows: "etcd", ...viewEtcd(input) },
    keysTitle: hasLocks ? keysTitle : undefined,
    namesRequests: input.shown.has("request"),
    rows: members.map((member) => ({
      ...viewReplica(member, input),
      clients: clients.filter((client) => client.member === member.name),
      links: links.filter(({ ends }) => ends[0] === member.name),
    })),
  };
}

function viewEtcd({ state, events, isGuessing, roster }: ClientsInput): Omit<Part, "shows"> {
  if (state.members.length === 0) return { states: [], text: "data" };
  if (isGuessing || events.length === 0) return { states: [], text: "members" };
  if (!etcdStatus(state).hasMajority)
    return { states: ["noQuorum"], text: "etcd has no quorum", isProblem: true };
  return { states: ["up"], text: roster.hasLocks ? "members" : "etcd has quorum" };
}

/** Describes the drawing in sentences, for screen readers. */
export function describeClientsDrawing({ etcd, rows }: ClientsDrawing): readonly string[] {
  const describeBox = ({ shows, text }: Part) => (text === "" ? shows : `${shows}: ${text}`);
  const describeClient = ({ box, member, request, token, key }: ClientView) => [
    describeBox(box),
    token && `Fencing ${token.text}, ${token.states[0]}`,
    request &&
      [`Request to ${member}: ${request.text}`, request.outcome, request.delay]
        .filter(Boolean)
        .join(", "),
    key?.place === undefined
      ? key && `${key.text}, ${key.lease.text}`
      : `Key: number ${key.place} in line, lease: ${key.lease.text}`,
  ];
  const describeMember = ({ box, log, values, links }: MemberRow) => [
    describeBox(box),
    log && `Log: ${log.text}`,
    ...values.map(({ label, text, note }) => `${label}: ${text}${note ? `, ${note}` : ""}`),
    ...links.map(({ ends, text, vote }) => {
      const traffic = [text, vote?.text].filter(Boolean).join(", ");
      return traffic && `Link to ${ends[1]}: ${traffic}`;
    }),
  ];
  return [
    ...rows.flatMap(({ clients }) => clients.map(describeClient)),
    [etcd.isProblem && etcd.text],
    ...rows.map(describeMember),
  ]
    .map((phrases) => phrases.filter(Boolean).join(". "))
    .filter((sentence) => sentence !== "")
    .map((sentence) => `${sentence}.`);
}
