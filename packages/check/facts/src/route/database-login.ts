import { hasPlaceholder, unknownValue } from "@leaderlab/check-model";
import { parseDsn } from "./addresses.ts";
import { getEntry, getValue, locateFile, type Member } from "./members.ts";

/** Matches an `unknownValue` placeholder or Kubernetes' `$(NAME)`: a value that is not in the checked files. */
const unreadValue = /\$\{\?([^}]*)\}|\$\(\w+\)/g;

/** Returns two members that log in to Postgres as the same user, or none if the files show no such pair. */
export function findSharedLogin(members: readonly Member[]): readonly Member[] {
  const logins = members.map(identifyLogin);
  const index = logins.findIndex((login, at) => login !== undefined && logins.indexOf(login) < at);
  return index < 0 ? [] : members.filter((_, at) => logins[at] === logins[index]).slice(0, 2);
}

/** Returns a key that is equal for members with the same login, or undefined if it is unknown. */
export function identifyLogin(member: Member): string | undefined {
  const dsn = getValue(member, "db.postgres.dsn");
  if (dsn === undefined || getValue(member, "db.backend") !== "postgres") return undefined;
  const target = parseDsn(dsn, member.env);
  // A DSN that was not read may leave the login to PGUSER.
  if (target === undefined && member.env.has("PGUSER")) return undefined;
  const login = target === undefined ? dsn : target.user;
  if (login === undefined) return undefined;
  const { program, node } = member;
  // Compose fills in its own file's `${NAME}` once for all services. Other placeholders may differ.
  const file = getEntry(member, "db.postgres.dsn")?.position.file;
  const isInCompose = node.workload?.kind === "service" && file === node.launch?.position.file;
  const remainder = isInCompose ? login.replace(/\$\{\w[^}]*\}/g, "") : login;
  if (hasPlaceholder(program ? remainder.replace(unreadValue, "") : remainder)) return undefined;
  // Unread values are equal if they come from the same Secret key, shared file or workload.
  return login.replace(unreadValue, (whole, name = whole) => {
    const mount = name.startsWith("/") ? locateFile(member, name) : undefined;
    const isShared = mount?.kind === "provided" || (mount?.kind === "volume" && mount.isShared);
    // Each pod may have a file of its own at one path.
    const owner = name.startsWith("/") ? member.name : node.subject;
    return unknownValue(isShared ? mount.id : (program?.envKeys?.get(name) ?? `${owner} ${name}`));
  });
}
