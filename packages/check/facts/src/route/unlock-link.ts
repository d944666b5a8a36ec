import {
  type DeployedProgram,
  type Infrastructure,
  isEnabled,
  type ResolvedLink,
} from "@leaderlab/check-model";
import { brokenLink, type Defect, soundLink, supplyOption, unknownLink } from "./create-link.ts";
import { describeAssumedWrite, explainMissingFile, findFileOrigin } from "./file-origin.ts";
import {
  expandPath,
  findOutlier,
  getEntry,
  getMissingOptionUncertainty,
  getValue,
  locateFile,
  locateOption,
  type Member,
  quoteValue,
} from "./members.ts";
import {
  callsUnlock,
  explainEarlyEnd,
  explainWrongState,
  listMissedReplicas,
  listPasswordFiles,
  looksLikeUnlocker,
} from "./unlockers.ts";

const fileOption = "wallet-unlock-password-file";

/** Checks that whichever member wins an election gets its wallet unlocked. */
export function resolveUnlockLink(
  members: readonly [Member, ...Member[]],
  infrastructure: Infrastructure | undefined,
): ResolvedLink {
  const links = members.map((member) => resolveMember(member, members, infrastructure));
  const broken = links.find(({ status }) => status === "broken");
  if (broken !== undefined) {
    const perMember = links.map(({ misconfigurations }) => misconfigurations?.[0] ?? {});
    return { ...broken, misconfigurations: broken.misconfigurations && perMember };
  }
  const mismatch = checkSamePassword(members);
  if (mismatch !== undefined) return brokenLink("unlock", mismatch);
  const weakest =
    links.find(({ status }) => status === "unknown") ??
    links.find(({ assumption }) => assumption !== undefined);
  return weakest ?? resolveMember(members[0], members, infrastructure);
}

function resolveMember(
  member: Member,
  members: readonly Member[],
  infrastructure: Infrastructure | undefined,
): ResolvedLink {
  if (isEnabled(member, "noseedbackup"))
    return soundLink("unlock", "unlocked by noseedbackup", locateOption(member, "noseedbackup"));
  const path = getValue(member, fileOption);
  if (path !== undefined) return resolvePasswordFile(member, path, infrastructure);
  const isNextToMember = (program: DeployedProgram) =>
    member.pod.includes(program) || program.sharedNetwork === member.program?.owner;
  const isNextToAnyMember = (program: DeployedProgram) =>
    members.some(
      ({ pod, program: lnd }) => pod.includes(program) || program.sharedNetwork === lnd?.owner,
    );
  const programs = (infrastructure?.programs ?? []).filter(
    (item) => isNextToMember(item) || !isNextToAnyMember(item),
  );
  const links = programs
    .filter(callsUnlock)
    .map((item) => resolveUnlocker(item, member, members, infrastructure));
  const link = links.find(({ status }) => status === "sound") ?? links[0];
  if (link !== undefined) return link;
  const position = locateOption(member);
  const unreadUnlocker = programs.find(looksLikeUnlocker);
  if (unreadUnlocker !== undefined) {
    const advice = `Add the script that ${unreadUnlocker.subject} runs, or set ${fileOption}.`;
    return unknownLink("unlock", "an unlocker", advice, unreadUnlocker.position);
  }

  const lacksPasswordEverywhere = members.every(
    (item) => getValue(item, fileOption) === undefined && !isEnabled(item, "noseedbackup"),
  );
  // On a plain host, any other service may unlock the wallet.
  const mayHaveUnlocker = member.program === undefined && lacksPasswordEverywhere;
  if (member.unreadOptions === "possible" || mayHaveUnlocker)
    return unknownLink("unlock", "unlocking", supplyOption(fileOption), position);
  return brokenLink("unlock", {
    text: lacksPasswordEverywhere ? "nothing unlocks the wallet" : `nothing unlocks ${member.name}`,
    member,
    message: `nothing unlocks the wallet of ${lacksPasswordEverywhere ? "a new leader" : member.name}: without ${fileOption} or an unlocker, it wins the election and stays LOCKED`,
    position,
    uncertainty: getMissingOptionUncertainty(member, members, fileOption),
    misconfigurations: [{ password: "none" }],
  });
}

function resolvePasswordFile(
  member: Member,
  path: string,
  infrastructure: Infrastructure | undefined,
): ResolvedLink {
  const origin = findFileOrigin(member, expandPath(member, path), infrastructure);
  const position = locateOption(member, fileOption);
  const entry = getEntry(member, fileOption);
  if (origin.kind === "missing") {
    const file = quoteValue(entry);
    return brokenLink("unlock", {
      text: "a missing password file",
      member,
      message: `lnd cannot read the wallet password from ${file}, and exits: ${entry?.isSecret ? "nothing supplies that file" : origin.reason}`,
      advice: `Mount the password at ${file}, or set ${fileOption} to where it is mounted.`,
      position,
      uncertainty: origin.uncertainty,
    });
  }
  // A file on the host is assumed to exist, like a Secret that is not in the checked files.
  const isOnHost =
    member.program === undefined ||
    (origin.mount?.kind === "volume" && origin.mount.lifetime === "host");
  if (origin.kind === "unknown" && !isOnHost) {
    const advice = `Add the script or variable that supplies ${quoteValue(entry)}.`;
    return unknownLink("unlock", "a password file", advice, position);
  }
  const assumption = describeAssumedWrite(origin);
  return { ...soundLink("unlock", "unlocked by a password file", position), assumption };
}

function resolveUnlocker(
  unlocker: DeployedProgram,
  member: Member,
  members: readonly Member[],
  infrastructure: Infrastructure | undefined,
): ResolvedLink {
  const { subject, position } = unlocker;
  const isInNode = (unlocker.parent ?? subject) === member.node.subject;
  const missedIfKnown = listMissedReplicas(unlocker, members);
  const missed = missedIfKnown ?? [];
  const isMissed =
    missed.length > 0 && ((member.node.nodes ?? 1) > 1 || missed.includes(member.name));
  const pod = (infrastructure?.programs ?? []).filter(({ owner }) => owner === unlocker.owner);
  const [missing] = listPasswordFiles(unlocker).flatMap(
    (path) =>
      explainMissingFile({ ...member, program: unlocker, pod, files: {} }, path, infrastructure) ??
      [],
  );
  const wrongState = explainWrongState(unlocker);
  const problem =
    wrongState ??
    explainEarlyEnd(unlocker, isInNode) ??
    (isMissed ? `never unlocks ${missed.join(" or ")}` : undefined) ??
    (missing && `cannot read the password (${missing.reason})`);
  const nameInNode = unlocker.runs === "hook" ? "a postStart hook" : "its entrypoint";
  const nameOutside = member.pod.includes(unlocker) ? "a sidecar" : unlocker.owner;
  const name = isInNode ? nameInNode : nameOutside;
  const isLocal = member.pod.includes(unlocker) || unlocker.sharedNetwork !== undefined;
  if (problem === undefined && missedIfKnown === undefined && !isLocal) {
    const advice = `Name each node in ${subject}, or set ${fileOption}.`;
    return unknownLink("unlock", `unlocked by ${name}`, advice, position);
  }
  if (problem === undefined)
    return {
      ...soundLink("unlock", `unlocked by ${name}`, position),
      assumption: `The unlocker in ${subject} was read, but not run.`,
    };
  return brokenLink("unlock", {
    text: `unlocked by ${name}`,
    member,
    message: `the unlocker in ${subject} ${problem}, so a new leader can stay LOCKED`,
    advice:
      wrongState === undefined
        ? `Set ${fileOption} on every node instead, and mount the password at that path.`
        : "Compare the state with LOCKED.",
    position,
    uncertainty: { condition: "nothing else unlocks it" },
  });
}

/** All members open the same wallet, so they need the same password. */
function checkSamePassword(members: readonly Member[]): Defect | undefined {
  const getPassword = (member: Member) => {
    if (isEnabled(member, "noseedbackup")) return "\0default";
    const mount = locateFile(member, expandPath(member, getValue(member, fileOption) ?? ""));
    return mount?.kind === "provided" ? mount.text?.replace(/[\r\n]+$/, "") : undefined;
  };
  const { outlier, majority } = findOutlier(members, getPassword) ?? {};
  if (outlier === undefined || majority === undefined) return undefined;
  return {
    text: "different wallet passwords",
    member: outlier,
    message: `${outlier.name} and ${majority.name} have different passwords for the one wallet that they share, so one of them exits when it wins the election`,
    advice: "Give every node the same password file.",
    position: locateOption(outlier, fileOption, "noseedbackup"),
    misconfigurations: members.map((member) =>
      getPassword(member) === getPassword(outlier) ? { password: "wrong" } : {},
    ),
  };
}
