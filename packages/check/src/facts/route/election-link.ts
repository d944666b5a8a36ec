import { hasPlaceholder } from "../../model/deployment/launch.ts";
import { type ConfEntry, enablesElection } from "../../model/deployment/lnd-settings.ts";
import type { Uncertainty } from "../../model/policy.ts";
import type { DeployedProgram, Infrastructure } from "../../model/route/infrastructure.ts";
import type { ResolvedLink } from "../../model/route/resolved-route.ts";
import { findRepeatedIds, findReplicatedId } from "../nodes/shared-ids.ts";
import { isLocalHost, parseEtcdHost } from "./addresses.ts";
import { matchesHost } from "./certificate-names.ts";
import { brokenLink, type Defect, soundLink, supplyOption, unknownLink } from "./create-link.ts";
import { type Dialed, dialServer } from "./dial-server.ts";
import { explainMissingFile, listMountedDnsNames } from "./file-origin.ts";
import {
  explainUndefinedVariable,
  findInMembers,
  findOutlier,
  getEntry,
  getMissingOptionUncertainty,
  getValue,
  isEnabled,
  locateOption,
  type Member,
  quoteValue,
} from "./members.ts";
import { getEtcdOption, listClientUrls } from "./servers.ts";
import { checkWatchdog } from "./watchdog-settings.ts";

const hostOption = "db.etcd.host";
const prefixOption = "cluster.etcd-election-prefix";
const namespaceOption = "db.etcd.namespace";

const getPrefix = (member: Member) => getValue(member, prefixOption) ?? "/leader/";

/** Returns the etcd key prefix under which a member campaigns. lnd prepends the namespace as it is. */
export const getElectionPrefix = (member: Member) =>
  (getValue(member, namespaceOption) ?? "") + getPrefix(member);

/** Returns the etcd that a member uses, or undefined if it names none. */
export function dialEtcd(member: Member, infrastructure: Infrastructure | undefined) {
  const host = getValue(member, hostOption)?.split(",")[0];
  return host === undefined
    ? undefined
    : dialServer(member, "etcd", parseEtcdHost(host), infrastructure);
}

/** Checks that all members campaign in one election, at an etcd that they can reach, under their own ids. */
export function resolveElectionLink(
  members: readonly [Member, ...Member[]],
  infrastructure: Infrastructure | undefined,
): ResolvedLink {
  const [first] = members;
  const dialed = new Map(members.map((member) => [member, dialEtcd(member, infrastructure)]));
  const getEtcdKey = (member: Member) => dialed.get(member)?.key;
  const failures = members.map((member) =>
    checkConnection(member, members, dialed.get(member), infrastructure),
  );
  const failure = failures.find(Boolean);
  const split = findOutlier(members, getEtcdKey);
  const defect =
    checkEnabled(members) ??
    (failure && {
      ...failure,
      misconfigurations: failures.map((item) => ({ isPartitioned: item?.isPartitioned })),
    }) ??
    checkPrefixes(members) ??
    (split && dialed.get(split.odd)?.server && dialed.get(split.usual)?.server
      ? explainSeparateEtcds(members, split, getEtcdKey)
      : undefined);
  if (defect !== undefined) return brokenLink("election", defect);
  const text = describeElection(first);
  const position = locateOption(first, prefixOption, hostOption);
  const nodes = [...new Set(members.map(({ node }) => node))];
  const sharedIds = [
    ...nodes.flatMap((node) => findReplicatedId(node) ?? []),
    ...findRepeatedIds(nodes),
  ];
  if (sharedIds.length > 0)
    return {
      ...soundLink("election", `${text} with one id for several nodes`, sharedIds[0]?.id.position),
      status: "broken",
      sharedIds,
    };
  const unguarded = findInMembers(members, (member) =>
    checkWatchdog(member, getElectionPrefix(member), infrastructure),
  );
  const unread =
    unguarded?.uncertainty && "unread" in unguarded.uncertainty
      ? unguarded.uncertainty.unread
      : undefined;
  if (unguarded !== undefined)
    return unread === undefined
      ? brokenLink("election", unguarded)
      : unknownLink("election", text, `To compare the watchdog with lnd, ${unread}.`, position);
  const advice = explainUnknown(members, [...dialed.values()]);
  const unknown = (reason: string) => unknownLink("election", text, reason, position);
  if (advice !== undefined) return unknown(advice);
  if (
    (split !== undefined && !areListedTogether(members)) ||
    [...dialed.values()].some((item) => item?.isLocal)
  ) {
    const reason = "The files do not show that the nodes' etcd addresses lead to one etcd cluster.";
    return { ...unknown(reason), needsEtcdCluster: true };
  }
  // One lnd.conf may be for any number of hosts, but containers are counted.
  return members.length === 1 && first.program !== undefined
    ? unknown("The files define no second node that could take over.")
    : soundLink("election", text, position);
}

/** Returns whether a watchdog names the etcd addresses of all nodes as the members of one cluster. */
function areListedTogether(members: readonly Member[]): boolean {
  const listed = members[0]?.watchdog?.env
    .get("ETCDCTL_ENDPOINTS")
    ?.split(",")
    .map((url) => parseEtcdHost(url).host);
  return members.every((member) =>
    listed?.includes(parseEtcdHost(getValue(member, hostOption) ?? "").host),
  );
}

/** Describes a member's election, without the values that come from a Secret. */
function describeElection(member: Member): string {
  const [prefix, host] = [getEntry(member, prefixOption), getEntry(member, hostOption)];
  const name = prefix?.isSecret
    ? "one election"
    : `election "${quoteValue(prefix, getPrefix(member))}"`;
  return host === undefined ? name : `${name} at ${describeHost(host)}`;
}

const describeHost = (host: ConfEntry) => (host.isSecret ? "etcd" : quoteValue(host));

function explainUnknown(
  members: readonly Member[],
  dialed: readonly (Dialed | undefined)[],
): string | undefined {
  if (!members.every(({ entries }) => enablesElection(entries)))
    return supplyOption("cluster.enable-leader-election on every node");
  if (dialed.includes(undefined)) return supplyOption(hostOption);
  if (members.some((member) => getElectionPrefix(member).includes("${!")))
    return `Write ${prefixOption} and ${namespaceOption} out, instead of computing them at startup.`;
  if (findOutlier(members, getElectionPrefix) !== undefined)
    return `Supply the values of ${prefixOption} and ${namespaceOption} for every node.`;
  return undefined;
}

/** Returns the flags that put members with different keys into different elections in the lab. */
function wireElections(members: readonly Member[], getKey: (member: Member) => string | undefined) {
  const keys = members.map(getKey);
  return keys.map((key) => ({ flags: [`--${prefixOption}=/election-${keys.indexOf(key)}/`] }));
}

function checkEnabled(members: readonly Member[]): Defect | undefined {
  const option = "cluster.enable-leader-election";
  const isOff = (member: Member) =>
    !enablesElection(member.entries) &&
    member.unreadOptions !== "possible" &&
    !hasPlaceholder(getValue(member, option) ?? "");
  const member = members.find(isOff);
  if (member === undefined) return undefined;
  const isEverywhere = members.every(isOff);
  return {
    text: isEverywhere ? "no election" : `no election on ${member.name}`,
    member,
    message: isEverywhere
      ? `${option} is not set, so all nodes run at the same time`
      : `${member.name} does not have ${option}, so it runs next to the leader`,
    advice: `Set ${option} on every node.`,
    position: locateOption(member, option, "cluster.id", prefixOption, "db.backend"),
    uncertainty: getMissingOptionUncertainty(member, members, option),
    misconfigurations: wireElections(members, (item) => (isOff(item) ? item.name : "")),
  };
}

function checkPrefixes(members: readonly Member[]): Defect | undefined {
  const getKey = (member: Member) => {
    const isKnown = member.unreadOptions !== "possible" || getEntry(member, prefixOption);
    return isKnown ? getElectionPrefix(member) : undefined;
  };
  const outlier = findOutlier(members, getKey);
  if (outlier === undefined) return undefined;
  const { odd, usual } = outlier;
  // Two variables may have the same value.
  if (
    odd.node !== usual.node &&
    [odd, usual].some((item) => hasPlaceholder(getElectionPrefix(item)))
  )
    return undefined;
  const name = getPrefix(odd) === getPrefix(usual) ? namespaceOption : prefixOption;
  const quote = (member: Member) =>
    `"${quoteValue(getEntry(member, name), name === prefixOption ? getPrefix(member) : undefined)}"`;
  return {
    text: odd.node === usual.node ? "an election for each node" : "separate elections",
    member: odd,
    message: `${name} is ${quote(odd)} on ${odd.name} and ${quote(usual)} on ${usual.name}, so each wins its own election and both lead`,
    advice: `Use the same ${name} on every node. Only cluster.id must differ.`,
    position: locateOption(odd, name),
    misconfigurations: wireElections(members, getElectionPrefix),
  };
}

function explainSeparateEtcds(
  members: readonly Member[],
  { odd, usual }: { readonly odd: Member; readonly usual: Member },
  getKey: (member: Member) => string | undefined,
): Defect {
  const quote = (member: Member) => quoteValue(getEntry(member, hostOption));
  return {
    text: "elections at separate etcds",
    member: odd,
    message: `${odd.name} campaigns at ${quote(odd)} and ${usual.name} at ${quote(usual)}, which are not members of one etcd cluster, so both lead`,
    advice: `Use the same ${hostOption} on every node, or give the etcd members the same initial-cluster.`,
    position: locateOption(odd, hostOption),
    misconfigurations: wireElections(members, getKey),
  };
}

type Failure = Defect & { readonly isPartitioned: boolean };

/** Explains why a member cannot campaign at the shared etcd. */
function checkConnection(
  member: Member,
  members: readonly Member[],
  dialed: Dialed | undefined,
  infrastructure: Infrastructure | undefined,
): Failure | undefined {
  const entry = getEntry(member, hostOption);
  const isEmbedded = isEnabled(member, "db.etcd.embedded");
  const fail = (
    message: string,
    advice: string,
    option = hostOption,
    uncertainty?: Uncertainty,
  ): Failure => ({
    text: entry?.value ? `election at ${describeHost(entry)}` : "election without a shared etcd",
    member,
    message,
    advice,
    position: locateOption(member, option, hostOption),
    uncertainty,
    isPartitioned: !isEmbedded && dialed?.problem?.isUnshared !== true,
  });
  const shareEtcd = `Set ${hostOption} to one etcd that all nodes share.`;
  if (isEmbedded)
    return fail(
      "with db.etcd.embedded, each node has an etcd of its own",
      shareEtcd,
      "db.etcd.embedded",
    );
  if (entry === undefined || dialed === undefined) {
    // With its data in etcd, lnd refuses to start without a host, which START006 reports.
    const isRefused = getValue(member, "db.backend") === "etcd";
    if (isRefused || member.unreadOptions === "possible") return undefined;
    const message = `${hostOption} is not set, so ${member.name} has no etcd to campaign at, and waits forever`;
    const uncertainty = getMissingOptionUncertainty(member, members, hostOption);
    return fail(message, shareEtcd, hostOption, uncertainty);
  }
  if (entry.value.includes(",")) {
    const message = `the leader elector dials the whole list in ${hostOption} as one address, and waits forever; only the database splits it`;
    return fail(message, "Use one address, such as a Service or DNS name for all etcd members.");
  }
  const variable = explainUndefinedVariable(member, hostOption);
  if (variable !== undefined) return fail(variable.message, variable.advice);
  if (dialed.problem !== undefined) {
    const { message, advice, uncertainty } = dialed.problem;
    if (entry.isSecret)
      return fail(
        `${hostOption} does not lead to a shared etcd`,
        shareEtcd,
        hostOption,
        uncertainty,
      );
    const problem = `${hostOption} is ${quoteValue(entry)}, but ${message}`;
    return fail(problem, advice, hostOption, uncertainty);
  }
  const mismatch = dialed.server && checkListener(member, dialed.server);
  if (mismatch !== undefined) {
    const { message, advice, option, lacks } = mismatch;
    const uncertainty = lacks ? getMissingOptionUncertainty(member, members, lacks) : undefined;
    return fail(message, advice, option, uncertainty);
  }
  const wrongName = dialed.server && checkServerName(member, dialed.server, infrastructure);
  if (wrongName !== undefined)
    return fail(wrongName.message, wrongName.advice, hostOption, wrongName.uncertainty);
  const missing = usesTls(member) ? checkClientCertificate(member, infrastructure) : undefined;
  const mountFiles = "Mount etcd's client certificate and key at these paths.";
  return missing && fail(missing.message, mountFiles, missing.option, missing.uncertainty);
}

/** Compares the name that a member dials with the names in etcd's certificate. */
function checkServerName(
  member: Member,
  etcd: DeployedProgram,
  infrastructure: Infrastructure | undefined,
) {
  const skipOption = "db.etcd.insecure_skip_verify";
  const { host } = parseEtcdHost(getValue(member, hostOption) ?? "");
  const isVerified =
    usesTls(member) && !isEnabled(member, skipOption) && member.unreadOptions !== "possible";
  const names = listMountedDnsNames(etcd, getEtcdOption(etcd, "cert-file") ?? "", infrastructure);
  const isAddress = /^[\d.]+$|:/.test(host);
  if (!isVerified || isAddress || !names?.length || [host, ...names].some(hasPlaceholder))
    return undefined;
  if (names.some((name) => matchesHost(name, host.replace(/\.$/, "")))) return undefined;
  const dialed = getEntry(member, hostOption)?.isSecret ? `the name in ${hostOption}` : host;
  return {
    message: `${member.name} dials ${dialed}, but the certificate of ${etcd.owner} is only valid for ${names.slice(0, 6).join(", ")}, so the node never joins the election`,
    advice: `Dial one of those names, or issue etcd's certificate for ${dialed} too.`,
    // Only one side may have Helm's stand-in for a namespace that is chosen at installation.
    uncertainty:
      /\.default\b/.test(host) === /\.default\b/.test(names.join())
        ? undefined
        : { condition: "the names still differ in the namespace of the release" },
  };
}

function checkClientCertificate(member: Member, infrastructure: Infrastructure | undefined) {
  for (const option of ["db.etcd.cert_file", "db.etcd.key_file"]) {
    const missing = explainMissingFile(member, getValue(member, option), infrastructure);
    if (missing !== undefined)
      return {
        ...missing,
        option,
        message: `lnd exits because its ${option} does not exist: ${missing.reason}`,
      };
  }
  return undefined;
}

/** If the address has a scheme, etcd's client uses it to decide whether to use TLS. */
function usesTls(member: Member): boolean {
  const { scheme } = parseEtcdHost(getValue(member, hostOption) ?? "");
  return scheme === "https" || (scheme !== "http" && !isEnabled(member, "db.etcd.disabletls"));
}

interface Mismatch {
  readonly message: string;
  readonly advice: string;
  /** The option to point at. Default: `db.etcd.host`. */
  readonly option?: string;
  /** The missing option, if adding it is all that it takes to fix the mismatch. */
  readonly lacks?: string;
}

/** Compares how a member connects with how etcd listens. */
function checkListener(member: Member, etcd: DeployedProgram): Mismatch | undefined {
  const all = listClientUrls(etcd);
  const urls = all?.filter(
    (url) => !isLocalHost(parseEtcdHost(url).host) || /0\.0\.0\.0|\[::\]/.test(url),
  );
  const option = "db.etcd.disabletls";
  if (urls?.length === 0) {
    const message = `${etcd.owner} listens for clients on localhost only, so no node reaches the election`;
    return {
      message,
      advice: "Give etcd --listen-client-urls with the address 0.0.0.0.",
    };
  }
  if (urls === undefined || member.unreadOptions === "possible") return undefined;
  const hasTls = usesTls(member);
  if (!urls.some((url) => url.startsWith("https:") === hasTls)) {
    return hasTls
      ? {
          message: `${member.name} speaks TLS to etcd, but ${etcd.owner} serves plain HTTP, so the node never joins the election`,
          advice: `Set ${option}, and leave https:// out of ${hostOption}.`,
          ...(!/^https:/.test(getValue(member, hostOption) ?? "") && { lacks: option }),
        }
      : {
          message: `${member.name} connects to etcd without TLS, but ${etcd.owner} requires it, so the node never joins the election`,
          advice: `Remove ${option}, and leave http:// out of ${hostOption}.`,
          option,
        };
  }
  const isSet = (name: string) => /^(?:true|1)$/i.test(getEtcdOption(etcd, name) ?? "");
  if (hasTls && isSet("client-cert-auth") && getValue(member, "db.etcd.cert_file") === undefined) {
    const message = `${etcd.owner} requires a client certificate, and ${member.name} has none, so it never joins the election`;
    return {
      message,
      advice: "Set db.etcd.cert_file and db.etcd.key_file.",
      lacks: "db.etcd.cert_file",
    };
  }
  if (hasTls && isSet("auto-tls") && !isEnabled(member, "db.etcd.insecure_skip_verify")) {
    const message = `${member.name} rejects the self-signed certificate of etcd's auto-tls, so it never joins the election`;
    const lacks = "db.etcd.insecure_skip_verify";
    return { message, advice: `Set ${lacks}.`, lacks };
  }
  return undefined;
}
