import type {
  BaseLink,
  LinkKind,
  NodeMisconfiguration,
  Position,
  ResolvedLink,
  Uncertainty,
} from "@leaderlab/check-model";
import type { Member } from "./members.ts";

/** Why a link is broken. */
export interface Defect {
  readonly text: string;
  readonly member: Member;
  readonly message: string;
  readonly advice?: string | undefined;
  readonly position: Position | undefined;
  /** How something outside the checked files could make the link work. */
  readonly uncertainty?: Uncertainty | undefined;
  readonly misconfigurations?: readonly NodeMisconfiguration[] | undefined;
}

export function brokenLink<Kind extends LinkKind>(kind: Kind, defect: Defect): BaseLink<Kind> {
  const { text, member, message, advice, position, uncertainty, misconfigurations } = defect;
  const defects = [{ subject: member.node.subject, message, advice, position, uncertainty }];
  const link = { kind, status: "broken", text, defects, misconfigurations } as const;
  return { ...link, ...(position && { position }) };
}

export function soundLink<Kind extends LinkKind>(
  kind: Kind,
  text: string,
  position: Position | undefined,
): BaseLink<Kind> {
  return { kind, status: "sound", text, ...(position && { position }) };
}

/** Creates an unknown link. `advice` says what to supply. */
export function unknownLink<Kind extends LinkKind>(
  kind: Kind,
  text: string,
  advice: string,
  position: Position | undefined,
): BaseLink<Kind> {
  return { ...soundLink(kind, text, position), status: "unknown", advice };
}

/** The advice for an option that may be set in a part of the configuration that was not checked. */
export const supplyOption = (name: string) =>
  `Set ${name} here, or check this together with the file that sets it.`;

/** Marks a link as broken by a mistake at `position`. */
export function breakLink(
  { position: _position, advice, ...link }: ResolvedLink,
  position: Position | undefined,
): ResolvedLink {
  // An unreadable link keeps its advice, because it is still reported as unverified.
  const keepsAdvice = link.kind === "entry" && link.isUnreadable === true && advice !== undefined;
  return {
    ...link,
    status: "broken",
    ...(position && { position }),
    ...(keepsAdvice && { advice }),
  };
}
