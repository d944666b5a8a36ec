import type { TimelineEvent } from "../timeline-event.ts";
import type { EventWords } from "./event-description.ts";

/** Describes what an operator did to etcd. */
export function describeAdminAction(
  event: Extract<TimelineEvent, { kind: "adminAction" }>,
): EventWords {
  switch (event.action) {
    case "revokeLease":
      return { words: `an operator revokes the lease of ${event.owner}`, tone: "bad" };
    case "deleteKey":
      return { words: `an operator deletes the election key of ${event.owner}`, tone: "bad" };
    case "compact":
      return { words: "etcd's history is compacted", tone: "plain" };
    case "raiseAlarm":
      return { words: "etcd's NOSPACE alarm is raised, so writes fail", tone: "bad" };
    case "disarmAlarm":
      return { words: "etcd's NOSPACE alarm is cleared", tone: "plain" };
    case "addUser":
      return { words: `the etcd user ${event.user} is added`, tone: "plain" };
    case "changePassword":
      return { words: `the password of the etcd user ${event.user} is changed`, tone: "bad" };
    case "enableAuth":
      return { words: "etcd's authentication is enabled", tone: "plain" };
    case "disableAuth":
      return { words: "etcd's authentication is disabled", tone: "plain" };
    default:
      // A recording from a later release may contain unknown actions.
      return { words: `an operator changes etcd: ${String(event.action)}`, tone: "plain" };
  }
}
