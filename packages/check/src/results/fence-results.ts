import type { Facts } from "../facts/establish-facts.ts";
import { findHandover } from "../facts/route/handover-fence.ts";
import { getValue, listMembers } from "../facts/route/members.ts";
import type { Notice } from "../model/finding.ts";
import type { NodeGroup } from "../model/route/resolved-route.ts";

/** Returns a notice for each cluster whose fence the files neither show in full nor rule out. */
export function listUnverifiedFences(facts: Facts): readonly Notice[] {
  const { fence } = facts.settings;
  if (fence !== undefined && fence.logins?.length !== 0) return [];
  const describe = fence === undefined ? describeMissingFence : describeEmptyFence;
  return facts.routes.flatMap(({ group }) => describe(group, facts) ?? []);
}

function describeMissingFence({ nodes }: NodeGroup, { deployment }: Facts): Notice | undefined {
  const handover = findHandover(nodes, deployment.infrastructure, undefined);
  if (handover === undefined || handover.whyUnfenced !== undefined) return undefined;
  const { position } = handover;
  const message =
    "the fence, without which the watchdog's handover can close a channel: check fence.sql together with these files";
  return { message, rule: "ROUTE008", ...(position && { position }) };
}

function describeEmptyFence({ nodes }: NodeGroup, { deployment }: Facts): Notice | undefined {
  const members = listMembers(nodes, deployment.infrastructure);
  const member = members.find((item) => getValue(item, "db.backend") === "postgres");
  if (member === undefined) return undefined;
  const position = member.node.launch?.position;
  const message =
    "whether the fence knows any node, because no checked file calls lnd_fence.add_node: call it for each node's login, and check that SQL together with these files";
  return { message, rule: "ROUTE007", ...(position && { position }) };
}
