import type { Facts } from "@leaderlab/check-facts";
import {
  type ConfEntry,
  classifyImpact,
  type Edit,
  type Finding,
  type Impact,
  type Position,
  type ProxySetting,
  type RequirementId,
  type Rule,
  type RuleId,
  routingRequirementIds,
  type ScenarioName,
  type Severity,
  type StateVerdict,
  type TruthTable,
} from "@leaderlab/check-model";
import { type AdviceContext, defaultContext } from "./advice.ts";
import type { RuleInput, RuleInputs } from "./rule-inputs.ts";

/** What a rule's check yields. The impact and the advice default to the rule's own. */
export interface RuleMatch {
  readonly message: string;
  readonly position: Position | undefined;
  /** The part of the input that has to change, such as one Service of a cluster. Default: the input. */
  readonly about?: { readonly name: string };
  readonly impact?: Impact | undefined;
  readonly advice?: string | undefined;
  /** An edit is undefined if it cannot be expressed in the file's syntax. */
  readonly edits?: readonly (Edit | undefined)[] | undefined;
  /** Whether the message may quote a Secret. The report then shows the rule's generic text instead. */
  readonly isSecret?: boolean | undefined;
  readonly states?: Finding["states"];
  readonly requirement?: Finding["requirement"];
  readonly scenarios?: readonly ScenarioName[];
  /** The proxy requirements that it can fail. Default: the rule's. */
  readonly explainsRequirements?: readonly RequirementId[];
}

/** A match and the rule that it belongs to. Static checks and scenario runs both produce these. */
export interface NamedMatch extends RuleMatch {
  readonly rule: CheckRule;
  /** The name of `about`, or else of the input. */
  readonly name: string;
  readonly impact: Impact;
}

/** A match from a rule's static check, with the input that was checked and the final advice. */
export interface Violation extends NamedMatch {
  readonly input: RuleInput;
  readonly advice: string;
}

/** What a check can read besides its input. */
export interface RuleContext {
  readonly facts: Facts;
  /** What the rules before this one in `allRules` found in the same input. */
  readonly earlier: readonly Violation[];
}

/** A rule's check for each kind of input that it applies to. */
export type Checks = {
  readonly [Kind in keyof RuleInputs]?: (
    input: RuleInput<Kind>,
    context: RuleContext,
  ) => Iterable<RuleMatch>;
};

/** A rule with its texts and its check. To add one, create a file and list it in `allRules`. */
export interface CheckRule extends Omit<Rule, "advice" | "severity"> {
  readonly id: RuleId;
  /** The default impact, from which the policy derives the severity. */
  readonly impact: Impact;
  /** What to write instead. A function gets the commands that suit the probe's node. */
  readonly advice: string | ((probe: AdviceContext) => string);
  readonly check: Checks;
  /** Whether `fix` also applies to this rule's notes, because the change has no downside. */
  readonly isFixedAsNote?: boolean;
  readonly isReportedOnce?: boolean;
  /** Whether the terminal shows only its title, in the summary, because nearly every cluster has it. */
  readonly isSummarized?: boolean;
  /** Whether the simulations ignore this mistake, so that it cannot explain their failures. */
  readonly isUnsimulated?: boolean;
  /** The reason to show when this error fails a cluster's survival, if no scenario supplies one. */
  readonly survivalDetail?: string;
  /** Whether it is about a probe's timing, which can fail a scenario although every state is right. */
  readonly explainsTiming?: boolean;
  /** Whether it can be the reason why a frozen leader stays ready for too long. */
  readonly explainsHang?: boolean;
  /** The proxy requirements that it can fail. They are silenced with it. Default: those about routing, for a proxy rule. */
  readonly explainsRequirements?: readonly RequirementId[];
  /** Returns whether it explains a probe's wrong result in a state, which is then silenced with it. */
  explainsState?(row: StateVerdict, table: TruthTable, severity: Severity): boolean;
}

export const isError = ({ impact }: NamedMatch) => classifyImpact(impact) === "error";

/** Returns whether a violation is an error that shows in the simulated results. */
export const explainsRun = (violation: NamedMatch) =>
  isError(violation) && violation.rule.isUnsimulated !== true;

/** Returns whether a finding in a proxy's file can be the reason why the proxy misses a requirement. */
export function explainsRequirement(
  {
    rule,
    explainsRequirements = rule.explainsRequirements,
  }: Pick<NamedMatch, "rule" | "explainsRequirements">,
  id: RequirementId | undefined,
): boolean {
  return (explainsRequirements ?? routingRequirementIds).some((other) => other === id);
}

/** Returns a rule's advice for a probe. Without one, it is the advice in the documentation. */
export function getAdvice({ advice }: CheckRule, probe = defaultContext): string {
  return typeof advice === "string" ? advice : probe.commands.withPrerequisite(advice(probe));
}

/** Returns the fields that report a match at a proxy's setting, which breaks calls. */
export const atSetting = ({ position, condition, fix }: ProxySetting) => ({
  position,
  ...fix,
  ...(condition !== undefined && {
    impact: { consequence: "broken-calls", uncertainty: { condition } } as const,
  }),
});

/** Returns the fields that report a match at an lnd option, which may come from a Secret. */
export const atOption = ({ position, isSecret }: Pick<ConfEntry, "position" | "isSecret">) => ({
  position,
  isSecret,
});
