import type { Severity } from "./rule.ts";

/** What a mistake does to a cluster. */
export type Consequence = keyof typeof consequences;

const consequences = {
  "standby-traffic": { kind: "lasting", text: "clients keep reaching a standby or a dead node" },
  "split-brain": {
    kind: "lasting",
    text: "a split brain lasts longer than lnd's own behaviour explains",
  },
  "no-recovery": { kind: "lasting", text: "a node, a rollout or a service never recovers" },
  "closed-channel": { kind: "lasting", text: "a channel is force closed" },
  "lost-funds": { kind: "lasting", text: "a wallet is exposed to others, or loses its records" },
  "broken-calls": { kind: "lasting", text: "a proxy makes calls fail, or run twice" },
  breach: { kind: "breach", text: "A wrong result from a probe or proxy" },
  delay: { kind: "bounded", text: "a delay or an outage that ends by itself" },
  unavoidable: { kind: "bounded", text: "a limitation that cannot be configured away" },
} as const;

/**
 * How to weigh a condition. An `expected` one comes true sooner or later in production, and a `rare`
 * one in hardly any deployment. `traffic` holds only if the user's apps send some kind of traffic.
 */
type ConditionKind = "expected" | "rare" | "traffic";

/** Why a consequence is uncertain. */
export type Uncertainty =
  /**
   * A condition, which completes "This does lasting harm if …". Without a `kind`, it is a fact
   * about the deployment that the files do not show.
   */
  | { readonly condition: string; readonly kind?: ConditionKind }
  /** An input that was not read (a file, flag, address or image), with advice on how to supply it. */
  | { readonly unread: string };

/** The harm that a rule or a run has found. It alone determines the severity. */
export interface Impact {
  readonly consequence: Consequence;
  /** Why the consequence is uncertain. Undefined if it is certain and every input was read. */
  readonly uncertainty?: Uncertainty | undefined;
}

/** A finding's severity, or `unjudged` if it depends on an input that was not read. */
export type Weight = Severity | "unjudged";

interface PolicyRow {
  readonly weight: Weight;
  readonly text: string;
  applies(impact: Impact): boolean;
}

const isKind = (kind: string, { consequence }: Impact) => consequences[consequence].kind === kind;

/** Returns the kind of an impact's condition, or `unknown` if only the user can tell whether it holds. */
function classifyCondition({ uncertainty }: Impact): ConditionKind | "unknown" | undefined {
  return uncertainty && "condition" in uncertainty ? (uncertainty.kind ?? "unknown") : undefined;
}

const describeConsequences = (kind: string) =>
  Object.values(consequences)
    .flatMap((item) => (item.kind === kind ? [item.text] : []))
    .join("; ");

/** The policy that decides every severity. The first row that applies wins. */
export const policy: readonly PolicyRow[] = [
  {
    weight: "unjudged",
    text: "Anything that depends on a file, flag, address or image that was not read",
    applies: ({ uncertainty }) => uncertainty !== undefined && "unread" in uncertainty,
  },
  {
    weight: "note",
    text: `Bounded harm, unless the last row applies: ${describeConsequences("bounded")}`,
    applies: (impact) => isKind("bounded", impact),
  },
  {
    weight: "note",
    text: "Harm under a condition that hardly any deployment meets, such as two hosts with one name",
    applies: (impact) => classifyCondition(impact) === "rare",
  },
  {
    weight: "warning",
    text: "Harm to a kind of traffic that you may not have, such as WebSockets. It fails the check only with `--strict`",
    applies: (impact) => classifyCondition(impact) === "traffic",
  },
  {
    weight: "warning",
    text: "Lasting harm that depends on a fact which the files do not show. The finding names that fact, and the result is not judged until you correct or silence it",
    applies: (impact) => classifyCondition(impact) === "unknown",
  },
  {
    weight: "error",
    text: `Lasting harm, at once or after an event that production brings sooner or later: ${describeConsequences("lasting")}`,
    applies: (impact) => isKind("lasting", impact),
  },
  {
    weight: "error",
    text: `${describeConsequences("breach")} that you test directly: with \`--command\`, \`--url\`, \`probeContract\`, a contract other than \`serving\`, or a run of the proxy. A pattern that matches RPC_ACTIVE by accident counts too. A script that stops waiting for lnd a little early gets only a note`,
    applies: (impact) => isKind("breach", impact),
  },
];

/** Returns the weight of the first policy row that matches an impact. */
export function classifyImpact(impact: Impact): Weight {
  return policy.find(({ applies }) => applies(impact))?.weight ?? "error";
}

/** Returns an impact's severity. An impact that depends on an unread input is a note. */
export function getSeverity(impact: Impact): Severity {
  const weight = classifyImpact(impact);
  return weight === "unjudged" ? "note" : weight;
}

/** Returns the fact that the files do not show, if a warning depends on one. */
export function getOpenCondition(impact: Impact): string | undefined {
  const { uncertainty } = impact;
  const isOpen = classifyImpact(impact) === "warning" && classifyCondition(impact) === "unknown";
  return isOpen && uncertainty && "condition" in uncertainty ? uncertainty.condition : undefined;
}

/** Appends an impact's condition or unread input to a finding's message. */
export function withUncertainty(message: string, impact: Impact): string {
  const { uncertainty } = impact;
  if (uncertainty === undefined) return message;
  if ("unread" in uncertainty)
    return `${message}, unless a part that was not read says otherwise: ${uncertainty.unread}`;
  return isKind("bounded", impact)
    ? message
    : `${message}. This does lasting harm if ${uncertainty.condition}`;
}
