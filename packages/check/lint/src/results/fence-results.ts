import {
  type Facts,
  findHandover,
  listPostgresMembers,
  listUnguarded,
  type Member,
  showsItsStart,
} from "@leaderlab/check-facts";
import { formatList, type NodeGroup, type Notice, type RuleId } from "@leaderlab/check-model";

/** Returns notices for what the files neither show nor rule out about each cluster's fence. */
export function listUnverifiedFences(facts: Facts): readonly Notice[] {
  const { fence } = facts.settings;
  const describers =
    fence === undefined
      ? [describeMissingFence]
      : [describeEmptyFence, describeUnusedFence, describeUnknownStart];
  return facts.routes.flatMap(({ group }) =>
    describers.flatMap((describe) => describe(group, facts) ?? []),
  );
}

function describeMissingFence({ nodes }: NodeGroup, { deployment }: Facts): Notice | undefined {
  const handover = findHandover(nodes, deployment.infrastructure, undefined);
  if (handover === undefined || handover.whyUnfenced !== undefined) return undefined;
  const { position } = handover;
  const message =
    "the fence, without which the watchdog's handover can close a channel: check fence.sql together with these files";
  return { message, rule: "ROUTE008", ...(position && { position }) };
}

function describeEmptyFence({ nodes }: NodeGroup, { settings }: Facts): Notice | undefined {
  if (settings.fence?.logins?.length !== 0) return undefined;
  const message =
    "whether the fence knows any node, because no checked file calls lnd_fence.add_node: call it for each node's login, and check that SQL together with these files";
  return toNotice(listPostgresMembers(nodes)[0], message, "ROUTE007");
}

function describeUnusedFence({ nodes }: NodeGroup, { settings }: Facts): Notice | undefined {
  const { unusedFiles = [] } = settings.fence ?? {};
  if (unusedFiles.length === 0) return undefined;
  const message = `whether the fence and its logins are installed, because nothing in these files runs ${formatList(unusedFiles)}: check the Job that does together with them`;
  return toNotice(listPostgresMembers(nodes)[0], message, "ROUTE008");
}

function describeUnknownStart({ nodes }: NodeGroup): Notice | undefined {
  const unguarded = listUnguarded(nodes);
  const message =
    "whether lnd runs under the watchdog, which the fence needs: check the unit or script that starts lnd together with these files";
  return unguarded.some(showsItsStart) ? undefined : toNotice(unguarded[0], message, "ROUTE009");
}

function toNotice(member: Member | undefined, message: string, rule: RuleId): Notice | undefined {
  const position = member?.node.launch?.position;
  return member && { message, rule, ...(position && { position }) };
}
