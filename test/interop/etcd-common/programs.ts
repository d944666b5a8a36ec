import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { realEtcd } from "../../harness/etcd-target.ts";
import { leaderlabBin } from "../../harness/leaderlab.ts";
import { parts } from "../../harness/required-part.ts";

const memberProcess = fileURLToPath(new URL("member-process.mjs", import.meta.url));

/**
 * What serves a single-member cluster: `leaderlab etcd`, or the first of three in-process members.
 */
export type LoneServer = "alone" | "among three";

/**
 * Installs the programs that etcd's tests run: `etcd` (the target), `etcdctl` and `etcdutl`.
 * Returns the path of the socket on which stub processes reach the MemberHost.
 */
export function installPrograms(folder: string, lone: LoneServer): string {
  const socketPath = join(folder, "members.sock");
  const install = (name: string, script: string) =>
    writeFileSync(join(folder, name), `#!/bin/sh\n${script}\n`, { mode: 0o755 });
  for (const name of ["etcdctl", "etcdutl"] as const)
    install(name, `exec "${parts[name].program}" "$@"`);
  install("etcd", realEtcd === undefined ? ourEtcd(socketPath, lone) : `exec "${realEtcd}" "$@"`);
  return socketPath;
}

/**
 * Returns a script that runs either `leaderlab etcd`, which keeps its data across restarts, or a
 * member's stub process.
 */
function ourEtcd(socketPath: string, lone: LoneServer): string {
  const hosted = lone === "alone" ? "--initial-cluster=*,*" : "--initial-cluster=*";
  return `for flag; do
  case $flag in
    ${hosted}) exec "${process.execPath}" "${memberProcess}" "${socketPath}" "$@" ;;
  esac
done
exec "${process.execPath}" "${leaderlabBin}" etcd "$@" --snapshot-on-exit --bcrypt-cost=4`;
}
