import {
  type ConfEntry,
  type DeployedProgram,
  enablesElection,
  findClusterGuard,
  getElectionPrefix,
  hasPlaceholder,
  hasUnknownOutput,
  type Infrastructure,
  isEnabled,
  type LndSettings,
  type ResolvedLink,
  type Uncertainty,
} from "@leaderlab/check-model";
import { findRepeatedIds, findReplicatedId } from "../nodes/shared-ids.ts";
import { isLocalHost, parseEtcdHost } from "./addresses.ts";
import { matchesHost } from "./certificates/certificate-names.ts";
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

/** Resolves the first address in `db.etcd.host`. Returns undefined if the option is not set. */
export function dialEtcd(member: Member, infrastructure: Infrastructure | undefined) {
  const host = getValue(member, hostOption)?.split(",")[0];
  return host === undefined
    ? undefined
    : dialServer(member, "etcd", parseEtcdHost(host), infrastructure);
}

/** Checks that all members can reach etcd, and campaign in one election with distinct ids. */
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
  const etcdSplit = findOutlier(members, getEtcdKey);
  const areBothEtcdsKnown =
    etcdSplit && dialed.get(etcdSplit.outlier)?.server && dialed.get(etcdSplit.majority)?.server;
  const defect =
    checkEnabled(members) ??
    (failure && {
      ...failure,
      misconfigurations: failures.map((item) => ({ isPartitioned: item?.isPartitioned })),
    }) ??
    checkPrefixes(members) ??
    (areBothEtcdsKnown ? explainSeparateEtcds(members, etcdSplit, getEtcdKey) : undefined);
  if (defect !== undefined) return brokenLink("election", defect);
  const nodes = [...new Set(members.map(({ node }) => node))];
  const text = describeElection(first) + describeGuard(nodes);
  const position = locateOption(first, prefixOption, hostOption);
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
  const watchdogDefect = findInMembers(members, (member) =>
    checkWatchdog(member, members, infrastructure),
  );
  const unread =
    watchdogDefect?.uncertainty && "unread" in watchdogDefect.uncertainty
      ? watchdogDefect.uncertainty.unread
      : undefined;
  if (watchdogDefect !== undefined)
    return unread === undefined
      ? brokenLink("election", watchdogDefect)
      : unknownLink("election", text, `To compare the watchdog with lnd, ${unread}.`, position);
  const advice = explainUnknown(members, [...dialed.values()]);
  const unknown = (reason: string) => unknownLink("election", text, reason, position);
  if (advice !== undefined) return unknown(advice);
  const mayBeSeparate = etcdSplit !== undefined && !watchdogListsAllEtcds(members);
  if (mayBeSeparate || [...dialed.values()].some((item) => item?.isLocal)) {
    const reason = "The files do not show that the nodes' etcd addresses lead to one etcd cluster.";
    return { ...unknown(reason), needsEtcdCluster: true };
  }
  // One lnd.conf may be deployed to many hosts, but a single container has no standby.
  return members.length === 1 && first.program !== undefined
    ? unknown("The files define no second node that could take over.")
    : soundLink("election", text, position);
}

function watchdogListsAllEtcds(members: readonly Member[]): boolean {
  const listed = members[0]?.watchdog?.env
    .get("ETCDCTL_ENDPOINTS")
    ?.split(",")
    .map((url) => parseEtcdHost(url).host);
  return members.every((member) =>
    listed?.includes(parseEtcdHost(getValue(member, hostOption) ?? "").host),
  );
}

function describeElection(member: Member): string {
  const [prefix, host] = [getEntry(member, prefixOption), getEntry(member, hostOption)];
  const name = prefix?.isSecret
    ? "one election"
    : `election "${quoteValue(prefix, getPrefix(member))}"`;
  return host === undefined ? name : `${name} at ${describeHost(host)}`;
}

function describeGuard(nodes: readonly LndSettings[]): string {
  const guard = findClusterGuard(nodes);
  if (guard === undefined) return "";
  return guard.handover ? " with the watchdog's handover" : " with the watchdog";
}

const describeHost = (host: ConfEntry) => (host.isSecret ? "etcd" : quoteValue(host));

function explainUnknown(
  members: readonly Member[],
  dialed: readonly (Dialed | undefined)[],
): string | undefined {
  if (!members.every(({ entries }) => enablesElection(entries)))
    return supplyOption("cluster.enable-leader-election on every node");
  if (dialed.includes(undefined)) return supplyOption(hostOption);
  if (members.some((member) => hasUnknownOutput(getElectionPrefix(member))))
    return `Write ${prefixOption} and ${namespaceOption} out, instead of computing them at startup.`;
  if (findOutlier(members, getElectionPrefix) !== undefined)
    return `Supply the values of ${prefixOption} and ${namespaceOption} for every node.`;
  return undefined;
}

/** Returns the flags that simulate a separate election for each distinct key. */
function toElectionFlags(
  members: readonly Member[],
  getKey: (member: Member) => string | undefined,
) {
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
    misconfigurations: toElectionFlags(members, (item) => (isOff(item) ? item.name : "")),
  };
}

function checkPrefixes(members: readonly Member[]): Defect | undefined {
  const getKey = (member: Member) => {
    const isKnown = member.unreadOptions !== "possible" || getEntry(member, prefixOption);
    return isKnown ? getElectionPrefix(member) : undefined;
  };
  const { outlier, majority } = findOutlier(members, getKey) ?? {};
  if (outlier === undefined || majority === undefined) return undefined;
  // Two variables may have the same value.
  const isUnread = [outlier, majority].some((item) => hasPlaceholder(getElectionPrefix(item)));
  if (outlier.node !== majority.node && isUnread) return undefined;
  const name = getPrefix(outlier) === getPrefix(majority) ? namespaceOption : prefixOption;
  const quote = (member: Member) =>
    `"${quoteValue(getEntry(member, name), name === prefixOption ? getPrefix(member) : undefined)}"`;
  return {
    text: outlier.node === majority.node ? "an election for each node" : "separate elections",
    member: outlier,
    message: `${name} is ${quote(outlier)} on ${outlier.name} and ${quote(majority)} on ${majority.name}, so each wins its own election and both lead`,
    advice: `Use the same ${name} on every node. Only cluster.id must differ.`,
    position: locateOption(outlier, name),
    misconfigurations: toElectionFlags(members, getElectionPrefix),
  };
}

function explainSeparateEtcds(
  members: readonly Member[],
  { outlier, majority }: { readonly outlier: Member; readonly majority: Member },
  getKey: (member: Member) => string | undefined,
): Defect {
  const quote = (member: Member) => quoteValue(getEntry(member, hostOption));
  return {
    text: "elections at separate etcds",
    member: outlier,
    message: `${outlier.name} campaigns at ${quote(outlier)} and ${majority.name} at ${quote(majority)}, which are not members of one etcd cluster, so both lead`,
    advice: `Use the same ${hostOption} on every node, or give the etcd members the same initial-cluster.`,
    position: locateOption(outlier, hostOption),
    misconfigurations: toElectionFlags(members, getKey),
  };
}

type ConnectionFailure = Defect & { readonly isPartitioned: boolean };

function checkConnection(
  member: Member,
  members: readonly Member[],
  dialed: Dialed | undefined,
  infrastructure: Infrastructure | undefined,
): ConnectionFailure | undefined {
  const entry = getEntry(member, hostOption);
  const isEmbedded = isEnabled(member, "db.etcd.embedded");
  const fail = (
    message: string,
    advice: string,
    option = hostOption,
    uncertainty?: Uncertainty,
  ): ConnectionFailure => ({
    text: entry?.value ? `election at ${describeHost(entry)}` : "election without a shared etcd",
    member,
    message,
    advice,
    position: locateOption(member, option, hostOption),
    uncertainty,
    isPartitioned: !isEmbedded && dialed?.problem?.isUnshared !== true,
  });
  const sharedEtcdAdvice = `Set ${hostOption} to one etcd that all nodes share.`;
  if (isEmbedded) {
    const message = "with db.etcd.embedded, each node has an etcd of its own";
    return fail(message, sharedEtcdAdvice, "db.etcd.embedded");
  }
  if (entry === undefined || dialed === undefined) {
    // With `db.backend=etcd`, lnd rejects a missing host, which START006 reports.
    const isRejected = getValue(member, "db.backend") === "etcd";
    if (isRejected || member.unreadOptions === "possible") return undefined;
    const message = `${hostOption} is not set, so ${member.name} has no etcd to campaign at, and waits forever`;
    const uncertainty = getMissingOptionUncertainty(member, members, hostOption);
    return fail(message, sharedEtcdAdvice, hostOption, uncertainty);
  }
  if (entry.value.includes(",")) {
    const message = `the leader elector dials the whole list in ${hostOption} as one address, and waits forever; only the database splits it`;
    return fail(message, "Use one address, such as a Service or DNS name for all etcd members.");
  }
  const variable = explainUndefinedVariable(member, hostOption);
  if (variable !== undefined) return fail(variable.message, variable.advice);
  if (dialed.problem !== undefined) {
    const { message, advice, uncertainty } = dialed.problem;
    const redacted = `${hostOption} does not lead to a shared etcd`;
    if (entry.isSecret) return fail(redacted, sharedEtcdAdvice, hostOption, uncertainty);
    const problem = `${hostOption} is ${quoteValue(entry)}, but ${message}`;
    return fail(problem, advice, hostOption, uncertainty);
  }
  const mismatch = dialed.server && checkListener(member, dialed.server);
  if (mismatch !== undefined) {
    const { message, advice, option, missingOption } = mismatch;
    const uncertainty = missingOption
      ? getMissingOptionUncertainty(member, members, missingOption)
      : undefined;
    return fail(message, advice, option, uncertainty);
  }
  const wrongName = dialed.server && checkServerName(member, dialed.server, infrastructure);
  if (wrongName !== undefined)
    return fail(wrongName.message, wrongName.advice, hostOption, wrongName.uncertainty);
  const missing = usesTls(member) ? checkClientCertificate(member, infrastructure) : undefined;
  const mountAdvice = "Mount etcd's client certificate and key at these paths.";
  return missing && fail(missing.message, mountAdvice, missing.option, missing.uncertainty);
}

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
    // Helm renders an unset namespace as `default`, so the names may match once it is installed.
    uncertainty:
      /\.default\b/.test(host) === /\.default\b/.test(names.join())
        ? undefined
        : { condition: "the names still differ in the namespace of the release" },
  };
}

function checkClientCertificate(member: Member, infrastructure: Infrastructure | undefined) {
  for (const option of ["db.etcd.cert_file", "db.etcd.key_file"]) {
    const missing = explainMissingFile(member, getValue(member, option), infrastructure);
    if (missing === undefined) continue;
    const message = `lnd exits because its ${option} does not exist: ${missing.reason}`;
    return { ...missing, option, message };
  }
  return undefined;
}

/** If the address has a scheme, etcd's client uses it to decide whether to use TLS. */
export function usesTls(member: Pick<Member, "entries">): boolean {
  const { scheme } = parseEtcdHost(getEntry(member, hostOption)?.value ?? "");
  return scheme === "https" || (scheme !== "http" && !isEnabled(member, "db.etcd.disabletls"));
}

interface Mismatch {
  readonly message: string;
  readonly advice: string;
  /** The option at which it is reported. Default: `db.etcd.host`. */
  readonly option?: string;
  /** The missing option, if adding it is all that it takes to fix the mismatch. */
  readonly missingOption?: string;
}

function checkListener(member: Member, etcd: DeployedProgram): Mismatch | undefined {
  const urls = listClientUrls(etcd)?.filter(
    (url) => !isLocalHost(parseEtcdHost(url).host) || /0\.0\.0\.0|\[::\]/.test(url),
  );
  const option = "db.etcd.disabletls";
  if (urls?.length === 0) {
    const message = `${etcd.owner} listens for clients on localhost only, so no node reaches the election`;
    return { message, advice: "Give etcd --listen-client-urls with the address 0.0.0.0." };
  }
  if (urls === undefined || member.unreadOptions === "possible") return undefined;
  const hasTls = usesTls(member);
  if (!urls.some((url) => url.startsWith("https:") === hasTls)) {
    return hasTls
      ? {
          message: `${member.name} speaks TLS to etcd, but ${etcd.owner} serves plain HTTP, so the node never joins the election`,
          advice: `Set ${option}, and leave https:// out of ${hostOption}.`,
          ...(!/^https:/.test(getValue(member, hostOption) ?? "") && { missingOption: option }),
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
    const advice = "Set db.etcd.cert_file and db.etcd.key_file.";
    return { message, advice, missingOption: "db.etcd.cert_file" };
  }
  if (hasTls && isSet("auto-tls") && !isEnabled(member, "db.etcd.insecure_skip_verify")) {
    const message = `${member.name} rejects the self-signed certificate of etcd's auto-tls, so it never joins the election`;
    const missingOption = "db.etcd.insecure_skip_verify";
    return { message, advice: `Set ${missingOption}.`, missingOption };
  }
  return undefined;
}
