import {
  type DeployedProgram,
  hasPlaceholder,
  hasUnknownOutput,
  type Infrastructure,
  isEnabled,
  networks,
  type ResolvedLink,
} from "@leaderlab/check-model";
import { parseDsn } from "./addresses.ts";
import { brokenLink, type Defect, soundLink, supplyOption, unknownLink } from "./create-link.ts";
import { findSharedLogin } from "./database-login.ts";
import { type Dialed, dialServer } from "./dial-server.ts";
import { dialEtcd } from "./election-link.ts";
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
import { isFullyVisible } from "./servers.ts";

const dsnOption = "db.postgres.dsn";

interface Database {
  /** The lnd option that selects this database. Defects are reported at its position. */
  readonly option: string;
  /** The name of the Postgres database, or the etcd namespace. */
  readonly name: string;
  /** The name to use in messages. It never contains a password. */
  readonly label: string;
  readonly dialed: Dialed | undefined;
}

const getBackend = (member: Member) =>
  getValue(member, "db.backend") ?? (member.unreadOptions === "possible" ? undefined : "bolt");

/** Returns a member's database, or undefined if it is local or unknown. */
export function findDatabase(
  member: Member,
  infrastructure: Infrastructure | undefined,
): Database | undefined {
  const backend = getBackend(member);
  if (backend === "etcd") {
    const option = "db.etcd.namespace";
    const name = getValue(member, option) ?? "";
    const label = `the etcd namespace "${quoteValue(getEntry(member, option))}"`;
    return { option, name, label, dialed: dialEtcd(member, infrastructure) };
  }
  const entry = getEntry(member, dsnOption);
  if (backend !== "postgres" || !entry?.value) return undefined;
  const target = parseDsn(entry.value, member.env);
  if (target === undefined)
    return { option: dsnOption, name: entry.value, label: "another DSN", dialed: { key: "" } };
  const { host, database, schema } = target;
  const name = schema === "public" ? database : `${database}.${schema}`;
  const label = `the database ${quoteValue(entry, `${name} at ${host}`)}`;
  const dialed = dialServer(member, "Postgres", target, infrastructure);
  return { option: dsnOption, name, label, dialed };
}

/** Checks that a new leader finds the wallet and the channels of the old one. */
export function resolveDatabaseLink(
  members: readonly [Member, ...Member[]],
  infrastructure: Infrastructure | undefined,
): ResolvedLink {
  const [first] = members;
  const databases = new Map(
    members.map((member) => [member, findDatabase(member, infrastructure)]),
  );
  const defect =
    findInMembers(members, (member) => checkLocalBackend(member, members)) ??
    checkAgreement(members) ??
    pickDefect(
      findInMembers(members, (member) => checkPostgres(member, databases.get(member))),
      checkSameDatabase(members, databases),
    );
  if (defect !== undefined) return brokenLink("database", defect);
  const isPostgres = getBackend(first) === "postgres";
  const position = locateOption(first, "db.backend");
  if ([...databases.values()].some((item) => item?.dialed === undefined)) {
    const otherOption = getBackend(first) === "etcd" ? "db.etcd.host" : "db.backend";
    const option = isPostgres ? dsnOption : otherOption;
    return unknownLink("database", "database", supplyOption(option), position);
  }
  const name = isPostgres ? "Postgres" : "etcd database";
  const hasComputedName = [...databases.values()].some((item) =>
    hasUnknownOutput(item?.name ?? ""),
  );
  // Fencing needs one DSN per node. DSNs are secrets, so they are rarely in the checked files.
  const hasOnlyUnreadDsns =
    isPostgres && !hasComputedName && [...databases.values()].every(isUnreadDsn);
  if (hasOnlyUnreadDsns && findSharedLogin(members).length === 0)
    return {
      ...soundLink("database", name, position),
      assumption: "The nodes' DSNs were not read, and must all name one database.",
    };
  const isAmbiguous =
    hasComputedName ||
    findOutlier(members, (member) => identifyDatabase(databases.get(member))) !== undefined ||
    [...databases.values()].some((item) => item?.dialed?.isLocal);
  const advice = `The files do not show that the nodes' addresses lead to one ${name}.`;
  const asyncReplicasAt = databases.get(first)?.dialed?.asyncReplicasAt;
  if (!isAmbiguous)
    return { ...soundLink("database", `shared ${name}`, position), asyncReplicasAt };
  const needsEtcdCluster = !isPostgres && !hasComputedName;
  return { ...unknownLink("database", name, advice, position), needsEtcdCluster };
}

const isUnreadDsn = (database: Database | undefined) =>
  database?.dialed?.key === "" && hasPlaceholder(database.name);

function pickDefect(first: Defect | undefined, second: Defect | undefined): Defect | undefined {
  if (first === undefined || second === undefined) return first ?? second;
  const isSecondWorse = first.uncertainty && !second.uncertainty;
  return isSecondWorse ? second : first;
}

/** Returns a key that is equal for members with the same remote database. */
export function identifyDatabase(database: Database | undefined): string | undefined {
  return database?.dialed && `${database.option} ${database.dialed.key} ${database.name}`;
}

/** Returns whether a value of `db.backend` keeps the data in local files. */
export const isLocalBackend = (backend: string) => backend === "bolt" || backend === "sqlite";

function checkLocalBackend(member: Member, members: readonly Member[]): Defect | undefined {
  const isLocal = (item: Member) => isLocalBackend(getBackend(item) ?? "");
  if (!isLocal(member)) return undefined;
  const backend = getBackend(member);
  const isSet = getValue(member, "db.backend") !== undefined;
  const hasDsn = getValue(member, dsnOption) !== undefined;
  const other = members.find((item) => !isLocal(item));
  const wanted = (other && getBackend(other)) ?? (hasDsn ? "postgres" : "etcd");
  return {
    text:
      other === undefined ? `a ${backend} database on each node` : `${backend} on ${member.name}`,
    member,
    message: `${isSet ? `db.backend is ${backend}` : "db.backend is not set and defaults to bolt"}, a local file, so ${other === undefined ? "a new leader" : member.name} does not have the wallet and channels of the other nodes`,
    advice: `Set db.backend=${wanted} on every node.`,
    position: locateOption(member, "db.backend", dsnOption),
    uncertainty: getMissingOptionUncertainty(member, members, "db.backend"),
    misconfigurations: members.map((item) => ({ hasOwnDatabase: isLocal(item) })),
  };
}

function checkAgreement(members: readonly Member[]): Defect | undefined {
  const getNetwork = (member: Member) => networks.find((name) => isEnabled(member, name));
  const compareSwitch = (name: string) => ({
    describe: (member: Member) =>
      member.unreadOptions === "possible"
        ? undefined
        : `${isEnabled(member, name) ? "" : "no "}${name}`,
    options: [name, "db.backend"],
    noun: "schemas",
  });
  const getKnownBackend = (member: Member) => {
    const backend = getBackend(member);
    return backend === undefined || hasPlaceholder(backend) ? undefined : `db.backend=${backend}`;
  };
  const checks = [
    { describe: getKnownBackend, options: ["db.backend"], noun: "backends" },
    { describe: getNetwork, options: networks, noun: "networks" },
    ...["db.use-native-sql", "db.use-native-sql-wallet"].map(compareSwitch),
  ];
  for (const { describe, options, noun } of checks) {
    const { outlier, majority } = findOutlier(members, describe) ?? {};
    if (outlier === undefined || majority === undefined) continue;
    return {
      text: `databases with different ${noun}`,
      member: outlier,
      message: `${outlier.name} has ${describe(outlier)} and ${majority.name} has ${describe(majority)}, so neither can take over the other's data`,
      advice: `Use ${describe(majority)} on every node.`,
      position: locateOption(outlier, ...options),
    };
  }
  return undefined;
}

function checkPostgres(member: Member, database: Database | undefined): Defect | undefined {
  if (database?.option !== dsnOption) return undefined;
  const { server, problem = server && checkPostgresSetup(member, server) } = database.dialed ?? {};
  const base = { text: "Postgres", member, position: locateOption(member, dsnOption) };
  const undefinedVariable = explainUndefinedVariable(member, dsnOption);
  if (undefinedVariable !== undefined) return { ...base, ...undefinedVariable };
  if (problem === undefined) return undefined;
  const message = `${dsnOption} does not lead to a shared database`;
  return getEntry(member, dsnOption)?.isSecret
    ? { ...base, message, uncertainty: problem.uncertainty }
    : { ...base, ...problem, message: `${message}: ${problem.message}` };
}

function checkPostgresSetup(member: Member, server: DeployedProgram): Dialed["problem"] {
  const { owner, env, mountPaths, text } = server;
  const target = parseDsn(getValue(member, dsnOption) ?? "", member.env);
  const hasScripts = mountPaths.some((path) => /initdb|\.conf$/.test(path));
  if (target === undefined || hasScripts || !isFullyVisible(server)) return undefined;
  const differsFromEnv = (value: string | undefined, name: string) =>
    Boolean(value) &&
    env.has(name) &&
    value !== env.get(name) &&
    !hasPlaceholder(`${value} ${env.get(name)}`);
  const uncertainty = { condition: "Postgres has not been set up by other means" };
  const warn = (message: string, advice: string) => ({ message, advice, uncertainty });
  const created = env.get("POSTGRES_DB");
  if (target.database !== "postgres" && differsFromEnv(target.database, "POSTGRES_DB"))
    return warn(
      `${owner} creates the database ${created}, not ${target.database}`,
      `Use the database ${created}.`,
    );
  if (target.requiresTls && !/ssl/.test(text))
    return warn(
      `its sslmode requires TLS, which ${owner} does not offer`,
      "Give Postgres a certificate, or on a private network use sslmode=disable.",
    );
  return undefined;
}

function checkSameDatabase(
  members: readonly Member[],
  databases: ReadonlyMap<Member, Database | undefined>,
): Defect | undefined {
  const getKey = (member: Member) => identifyDatabase(databases.get(member));
  const { outlier, majority } = findOutlier(members, getKey) ?? {};
  const [a, b] = [outlier && databases.get(outlier), majority && databases.get(majority)];
  if (outlier === undefined || majority === undefined || a === undefined || b === undefined)
    return undefined;
  const isOneWorkload = outlier.node === majority.node;
  // Values that the files do not show may turn out to name the same database.
  const hasUnknownPart = hasPlaceholder(`${getKey(outlier)} ${getKey(majority)}`);
  const mayShareName = a.name === b.name || hasPlaceholder(a.name + b.name);
  const withoutUnknowns = (member: Member) => getKey(member)?.replace(/\$\{[^}]*\}/g, "");
  if (withoutUnknowns(outlier) === withoutUnknowns(majority)) return undefined;
  if (!isOneWorkload && hasUnknownPart && mayShareName) return undefined;
  // The election link compares the etcd servers.
  if (a.name === b.name && a.option !== dsnOption) return undefined;
  const isOtherServer = a.dialed?.server !== undefined && b.dialed?.server !== undefined;
  return {
    text: isOneWorkload ? "a database for each node" : "separate databases",
    member: outlier,
    message: `${outlier.name} uses ${a.label} and ${majority.name} uses ${b.label}, so a new leader does not have the old one's wallet and channels`,
    advice: `Use the same ${a.option} on every node.`,
    position: locateOption(outlier, a.option, "db.backend"),
    // Two host names may lead to one server.
    uncertainty:
      a.name === b.name && !isOtherServer
        ? { condition: "the two names lead to different servers" }
        : undefined,
    misconfigurations: members.map((member) => ({
      hasOwnDatabase: getKey(member) !== getKey(majority),
    })),
  };
}
