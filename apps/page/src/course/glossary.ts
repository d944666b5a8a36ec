/** A term that lessons define in place. */
export interface Term {
  readonly name: string;
  /** Matches the term in running text. */
  readonly pattern: RegExp;
  /** One sentence. */
  readonly definition: string;
}

const term = (name: string, source: string, definition: string): Term => ({
  name,
  // Names such as etcd-1 and lnd.conf are not mentions of the term.
  pattern: new RegExp(`(?<![\\w-])(?:${source})(?![\\w-]|\\.\\w)`, "i"),
  definition,
});

/** What a text is about, which decides what a bare "leader" means. */
export type TermContext = "lnd" | "etcd";

const leader = term(
  "leader",
  "leaders?",
  "The one server that is currently allowed to do the work.",
);
const etcdLeader = term(
  "etcd leader",
  "(?:etcd(?:['’]s)?|raft) leaders?",
  "The member that etcd's members have elected to order all writes and to time all leases.",
);

/** The terms, in alphabetical order. */
export const glossary: readonly Term[] = [
  term(
    "backoff",
    "backoff|back(?:s|ing) off",
    "The wait before a client tries to connect again, which grows with each failed attempt.",
  ),
  term(
    "channel",
    "channels?",
    "Bitcoin that two Lightning nodes have locked up to pay each other; each keeps a record of who owns how much.",
  ),
  term(
    "etcd",
    "etcd",
    "A small, replicated key-value store that servers use to agree on things, such as who the leader is.",
  ),
  etcdLeader,
  term("failover", "failover", "The switch from a failed leader to a standby."),
  term(
    "fence",
    "fence",
    "A set of rules in Postgres that lets only the newest leader use the database.",
  ),
  term(
    "fencing",
    "fencing",
    "Keeping a former leader from writing, by killing it or by having the store reject its writes.",
  ),
  term(
    "fencing token",
    "fencing token",
    "A number that increases with each new lock holder, so that storage can reject writes from an earlier one.",
  ),
  term(
    "follower",
    "followers?",
    "A member of etcd that copies the writes of etcd's leader, and can be elected in its place.",
  ),
  term(
    "force close",
    "force close[ds]?",
    "One side ends a channel on the blockchain by itself, which costs fees and can lock funds up for days.",
  ),
  term(
    "handover",
    "handover",
    "The watchdog ends its node's lease as soon as lnd has exited, so that a standby need not wait.",
  ),
  term(
    "invoice",
    "invoices?",
    "A Lightning payment request; a node that can't create one can't get paid.",
  ),
  term(
    "keep-alive",
    "keep-alives?",
    "The message that renews a lease, sent after every third of its TTL.",
  ),
  term(
    "key",
    "keys?",
    "A named entry in etcd; in an election each server stores one, and the oldest wins.",
  ),
  leader,
  term(
    "leader check",
    "leader checks?",
    "lnd's periodic health check, which asks etcd whether this node is still the leader and starts a shutdown unless etcd says yes.",
  ),
  term(
    "lease",
    "leases?",
    "A timer in etcd that its owner must keep renewing; when it runs out, etcd deletes the keys attached to it.",
  ),
  term(
    "linearizable",
    "linearizable",
    "A read that first checks with a quorum, so it always returns the latest value.",
  ),
  term(
    "liveness probe",
    "liveness probe",
    "A periodic check whose failure makes Kubernetes restart the container.",
  ),
  term(
    "lnd",
    "lnd",
    "A Lightning Network payment server, several copies of which can share one wallet as long as only one is active.",
  ),
  term(
    "lock",
    "lock",
    "A queue of keys in etcd, in which the owner of the oldest key has exclusive access to something.",
  ),
  term("macaroon", "macaroons?", "An access token for lnd's API."),
  term(
    "member",
    "members?",
    "One of the servers in an etcd cluster, each with its own copy of the data.",
  ),
  term(
    "partition",
    "partition(?:ed)?",
    "A network failure in which machines keep running but can't reach each other.",
  ),
  term("Postgres", "Postgres", "A SQL database that can hold lnd's data in place of etcd."),
  term(
    "proxy",
    "prox(?:y|ies)",
    "A server that gives clients one address, and forwards each request to a node behind it.",
  ),
  term(
    "quorum",
    "quorum",
    "More than half of etcd's members, which must all store a write before it counts.",
  ),
  term(
    "readiness probe",
    "readiness probe",
    "A periodic check that decides whether a node receives traffic.",
  ),
  term("sat", "sats?|satoshis?", "Short for satoshi, a hundred-millionth of a bitcoin."),
  term(
    "serializable",
    "serializable",
    "In etcd, a read that one member answers from its own copy without asking the others.",
  ),
  term(
    "session",
    "sessions?",
    "A client's lease, together with the background loop that keeps renewing it.",
  ),
  term("split brain", "split brain", "Two or more servers acting as the leader at the same time."),
  term(
    "standby",
    "standbys?",
    "A server that is running but does no work until it becomes the leader.",
  ),
  term("TTL", "TTL", "Time to live: how long a lease lasts after its last renewal."),
  term(
    "watchdog",
    "watchdog",
    "A script that kills lnd when the node's election key is gone or about to expire.",
  ),
];

/**
 * Splits text into plain parts and terms. Each term is marked only once: `seen` holds those that
 * earlier text has marked, and is updated.
 */
export function markTerms(
  text: string,
  seen: Set<Term>,
  context: TermContext = "lnd",
): readonly { readonly text: string; readonly term?: Term }[] {
  // Terms that were seen must match too, or a second "etcd leader" would define "leader".
  const [first] = glossary
    .flatMap((candidate) => {
      const match = candidate.pattern.exec(text);
      return match === null ? [] : { term: candidate, start: match.index, text: match[0] };
    })
    .toSorted((a, b) => a.start - b.start || b.text.length - a.text.length);
  if (first === undefined) return [{ text }];
  const meant = context === "etcd" && first.term === leader ? etcdLeader : first.term;
  const isNew = !seen.has(meant);
  seen.add(meant);
  return [
    { text: text.slice(0, first.start) },
    { text: first.text, ...(isNew && { term: meant }) },
    ...markTerms(text.slice(first.start + first.text.length), seen, context),
  ];
}
