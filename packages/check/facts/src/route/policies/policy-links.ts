import { type Infrastructure, isSamePosition, type ResolvedLink } from "@leaderlab/check-model";
import { unknownLink } from "../create-link.ts";
import type { Block } from "./find-block.ts";

const otherPolicyAdvice =
  "This policy may block the route. check cannot evaluate it, and so evaluates no network policy. Test the running cluster with a drill.";

/**
 * Returns an unknown link for each policy of a network plugin's own API, and for each peer that
 * may or may not allow a connection. Each has its own position, so a comment accepts only that one.
 */
export function listPolicyLinks(
  { network }: Infrastructure,
  blocks: readonly Block[],
): readonly ResolvedLink[] {
  const doubts = blocks.filter(({ isCertain }) => !isCertain);
  const isFirst = (doubt: Block) =>
    doubt === doubts.find(({ position }) => isSamePosition(position, doubt.position));
  return [
    ...(network?.otherPolicies ?? []).map(({ name, position }) =>
      unknownLink("entry", name, otherPolicyAdvice, position),
    ),
    ...doubts
      .filter(isFirst)
      .map(({ policy, message, advice, position }) =>
        unknownLink("entry", policy, `${message} ${advice}`, position),
      ),
  ];
}
