import { viewMembers } from "@leaderlab/cluster-core/state";
import type { Part } from "../../mechanism/drawing/drawing-input.ts";
import type { VoteView } from "../../mechanism/mechanism-view.ts";
import { viewMemberLinks } from "../../view/member-links.ts";
import type { ClientsInput } from "./clients-input.ts";

/** A link between two members. A moment names it after the later of the two. */
export interface PeerLink extends Part {
  readonly ends: readonly [from: string, to: string];
  /** How many rows apart its ends are. */
  readonly span: number;
  /** A request for a vote on this link, which a moment names after the voter. */
  readonly vote: Part | undefined;
}

/** Describes the links between running members. */
export function viewPeerLinks(input: ClientsInput): readonly PeerLink[] {
  const members = viewMembers(input.state);
  const rowOf = (name: string) => members.findIndex((member) => member.name === name);
  const votes = listOpenVotes(input);
  return viewMemberLinks(input.state, members).map(({ ends, appearance }) => {
    const [from, to] = ends;
    const isCut = appearance === "cut";
    const hasLeader = ends.some((name) => members[rowOf(name)]?.appearance === "leads");
    const hasHeartbeats = appearance === "joined" && hasLeader;
    const vote = votes.find(
      ({ candidate, voter }) => ends.includes(candidate) && ends.includes(voter),
    );
    return {
      shows: `${to}.link`,
      states: [isCut ? "partitioned" : hasHeartbeats ? "heartbeats" : "idle"],
      text: isCut ? "partitioned" : hasHeartbeats ? "heartbeats" : "",
      isProblem: isCut,
      ends,
      span: rowOf(to) - rowOf(from),
      vote: vote && viewVote(vote, isCut),
    };
  });
}

/** Returns the requests of the members that are campaigning, if the lesson is about votes. */
export function listOpenVotes(input: ClientsInput): readonly VoteView[] {
  if (!input.shown.has("vote")) return [];
  const changes = input.events.filter((event) => event.kind === "memberFollows");
  return (input.mechanism?.votes ?? []).filter(({ candidate, atMs }) => {
    const change = changes.findLast(({ member }) => member === candidate);
    return change?.leader === null && change.atMs <= atMs;
  });
}

function viewVote({ voter, state }: VoteView, isCut: boolean): Part {
  const unanswered = { sent: isCut ? "lost" : "sent", received: "ignored" };
  const word = state === "sent" || state === "received" ? unanswered[state] : state;
  return {
    shows: `${voter}.vote`,
    states: [word],
    text: `vote request ${word}`,
    isProblem: word !== "granted" && word !== "sent",
  };
}
