import type { Facts } from "@leaderlab/check-facts";
import { type DeclaredNode, isEnabled, type Position } from "@leaderlab/check-model";
import type { RuleMatch } from "../rule.ts";

export const isOnMainnet = (node: DeclaredNode) => isEnabled(node, "bitcoin.mainnet");

/**
 * Runs a check on each mainnet node, with all of its options. Nodes that share an lnd.conf yield
 * identical matches, which are reported once.
 */
export function* checkMainnetNodes(
  { deployment: { nodes = [] }, joint: { hostNode }, outer }: Facts,
  check: (node: DeclaredNode) => Iterable<RuleMatch>,
): Iterable<RuleMatch> {
  // A node next to an embedded lnd.conf has that file's options too.
  if (outer?.nodes?.length) return;
  for (const node of nodes) {
    const whole = node.isUnit || node.isFile ? (hostNode ?? node) : node;
    if (!isOnMainnet(whole)) continue;
    // A unit and its lnd.conf make one node, and each reports its own options.
    const isInConf = (position: Position | undefined) =>
      whole.entries.some((entry) => !entry.isFlag && entry.position === position);
    for (const match of check(whole))
      if (hostNode?.isUnit !== true || isInConf(match.position) === (node.isFile === true))
        yield { ...match, about: { name: node.subject } };
  }
}
