import { UsageError } from "@leaderlab/options";
import type { Terminal } from "../terminal/terminal.ts";
import { flag, repeatedFlag } from "./flag.ts";

/** Defines `--etcd`, whose URLs must not hold a login. */
export const etcdUrlsFlag = (help: string) =>
  repeatedFlag({ placeholder: "URL", help, read: rejectPassword("@") });

/** The flag `--etcd-user`. Pass its value to `readEtcdUser`. */
export const etcdUserFlag = flag({
  placeholder: "NAME",
  help: "The etcd user, whose password must be in the variable ETCDCTL_PASSWORD. Default: ETCDCTL_USER.",
  read: rejectPassword(":"),
});

/** Completes `--etcd-user` with etcdctl's variables. Throws a UsageError if half of the login is missing. */
export function readEtcdUser(userName: string | undefined, env: Terminal["env"]) {
  // etcdctl also accepts NAME:PASSWORD in this variable.
  const [envName, ...inlinePassword] = (env["ETCDCTL_USER"] ?? "").split(":");
  const name = userName ?? envName;
  const password = env["ETCDCTL_PASSWORD"] || (name === envName ? inlinePassword.join(":") : "");
  if (name && password) return { name, password };
  if (name) {
    const source = userName === undefined ? "ETCDCTL_USER" : "--etcd-user";
    throw new UsageError(
      `the etcd user "${name}" from ${source} has no password. Put it into ETCDCTL_PASSWORD`,
    );
  }
  if (!password) return undefined;
  throw new UsageError("the etcd password has no user. Set ETCDCTL_USER, or pass --etcd-user");
}

function rejectPassword(separator: string) {
  return (text: string): string => {
    if (!text.includes(separator)) return text;
    throw new UsageError(
      "a password in an argument shows in the process list. Pass only the name in --etcd-user, and put the password into the variable ETCDCTL_PASSWORD",
    );
  };
}
