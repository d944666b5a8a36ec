import { hasPlaceholder } from "../../model/deployment/launch.ts";
import { parseDsn } from "./addresses.ts";
import { getValue, type Member } from "./members.ts";

/** Returns two members that log in to Postgres as the same user, or none if the files show no such pair. */
export function findSharedLogin(members: readonly Member[]): readonly Member[] {
  const logins = members.map(identifyLogin);
  const index = logins.findIndex((login, at) => login !== undefined && logins.indexOf(login) < at);
  return index < 0 ? [] : members.filter((_, at) => logins[at] === logins[index]).slice(0, 2);
}

/** Returns a key that is equal for members with the same login, or undefined if it is unknown. */
function identifyLogin(member: Member): string | undefined {
  const dsn = getValue(member, "db.postgres.dsn");
  if (dsn === undefined || getValue(member, "db.backend") !== "postgres") return undefined;
  const target = parseDsn(dsn, member.env);
  // A DSN that was not read may leave the login to PGUSER.
  if (target === undefined && member.env.has("PGUSER")) return undefined;
  const login = target === undefined ? dsn : target.user;
  // A command may compute another value on each replica.
  if (login === undefined || login.includes("${!")) return undefined;
  // A variable is the same on all replicas of a workload, but may differ between workloads.
  return hasPlaceholder(login) ? `${member.node.subject} ${login}` : login;
}
