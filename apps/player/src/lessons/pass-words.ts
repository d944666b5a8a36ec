import type { EventPattern } from "@leaderlab/cluster/scenarios";
import type { LessonExpectation } from "./lesson.ts";

/** What a task asks for, in words for people. */
export function describePass(expectation: LessonExpectation): string {
  if ("readyIn" in expectation) {
    return `The probe is ready in ${expectation.readyIn.join(" and ") || "no state"} only`;
  }
  if ("readyAtOnce" in expectation) {
    return `${expectation.readyAtOnce} nodes are ready at once: ${atMost(expectation.lasts)}`;
  }
  if ("never" in expectation) return `${sentence(expectation.never)}: never`;
  if ("window" in expectation) {
    const { window, lasts } = expectation;
    return `${windowWords[window]}: ${atMost(lasts)}`;
  }
  if ("event" in expectation) {
    const { event, since, within } = expectation;
    if (since === undefined || within === undefined) return sentence(event);
    return `${sentence(event)}: at most ${within[1]} after ${lower(sentence(since))}`;
  }
  if ("order" in expectation) return expectation.order.map(sentence).join(", then ");
  return Object.entries(expectation.state)
    .map(([node, state]) => `At the end ${node} is ${state}`)
    .join(", ");
}

const windowWords = {
  overlap: "Two serve at once",
  noInvoice: "No invoice gets through",
  noLeader: "Nobody serves",
  leaderWithoutKey: "A leader has no key",
} as const;

function atMost([, most]: readonly [string, string]): string {
  return /^0m?s$/.test(most) ? "never" : `at most ${most}`;
}

function lower(text: string): string {
  return /^lnd/.test(text) ? text : `${text.charAt(0).toLowerCase()}${text.slice(1)}`;
}

/** What a client of etcd gets. */
function answerSentence({ client = "A client", request, value, code }: EventPattern): string {
  if (request === "lock") return `${client} has the lock`;
  if (request === "get") return `${client} reads ${value ?? "a value"}`;
  return code === "OK" ? `${client}'s write is done` : `${client} gets an answer`;
}

/** An event that may happen, as a sentence without its full stop. */
function sentence(pattern: EventPattern): string {
  const who = String(pattern["node"] ?? pattern["target"] ?? "A node");
  const where = pattern["target"] === undefined ? "" : ` on ${who}`;
  switch (pattern.kind) {
    case "state":
      return pattern["state"] === "SERVER_ACTIVE"
        ? `${who} serves`
        : `${who} is ${pattern["state"]}`;
    case "exited":
      return `${who} ends`;
    case "killed":
      return pattern["node"] === undefined ? "The kill" : `${who} is killed`;
    case "resumed":
      return pattern["node"] === undefined ? "It wakes up" : `${who} wakes up`;
    case "elected":
      return `${who} is elected`;
    case "leadershipLost":
      return `${who} notices that it lost the lead`;
    case "readinessChanged":
      return `${who} becomes ${pattern["isReady"] === false ? "unready" : "ready"}`;
    case "invoiceFailed":
      return `An invoice fails${where}`;
    case "invoiceAdded":
      return `An invoice is added${where}`;
    case "windowOpened":
      return windowWords[pattern["window"] as keyof typeof windowWords] ?? "A window opens";
    case "etcdAnswered":
      return answerSentence(pattern);
    case "memberStopped":
      return pattern["member"] === undefined
        ? "The death of the member"
        : `${pattern["member"]} dies`;
    case "clientKilled":
      return pattern["client"] === undefined
        ? "The death of the client"
        : `${pattern["client"]} dies`;
    default:
      return `${pattern.kind} ${who}`;
  }
}
