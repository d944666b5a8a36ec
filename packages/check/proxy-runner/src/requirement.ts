import type { Requirement, RequirementId } from "@leaderlab/check-model";

/** Creates a requirement, which holds if there are no violations. */
export function requirement(
  id: RequirementId,
  name: string,
  violations: readonly string[],
  successDetail: string,
): Requirement {
  const holds = violations.length === 0;
  return { id, name, holds, detail: holds ? successDetail : violations.join(", ") };
}

export const requireStreamsStarted = (violations: readonly string[], detail: string) =>
  requirement("streams-start", "streams deliver their first message at once", violations, detail);
