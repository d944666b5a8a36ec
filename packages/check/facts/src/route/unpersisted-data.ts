import {
  baseName,
  type DeclaredNode,
  hasPlaceholder,
  type Infrastructure,
  isOfficialImage,
} from "@leaderlab/check-model";
import { expandPath, getValue, listMembers, locateFile, type Member } from "./members.ts";

/** A container that keeps its wallet or its channels on no persistent volume. */
export interface UnpersistedData {
  /** Its data directory. Undefined if that is unknown, and the container has no such volume at all. */
  readonly dataDir: string | undefined;
}

/** The folders of the wallet's and the channels' databases, below the data directory. */
const databaseFolders = ["chain/bitcoin/mainnet", "graph/mainnet"];

const isAbsolute = (path: string) => path.startsWith("/") && !hasPlaceholder(path);

/**
 * Returns a result only if the files prove that a mainnet node's databases are lost with its container.
 * With Postgres or etcd, lnd can recreate whatever its data directory holds.
 */
export function findUnpersistedData(
  node: DeclaredNode,
  infrastructure: Infrastructure | undefined,
): UnpersistedData | undefined {
  const [member] = listMembers([node], infrastructure);
  if (member?.program === undefined || member.unreadOptions !== "none") return undefined;
  if (!/^(?:bolt|sqlite)$/.test(getValue(member, "db.backend") ?? "bolt")) return undefined;
  const mayPersist = (path: string) => {
    const mount = locateFile(member, path);
    return mount !== undefined && (mount.kind !== "volume" || mount.lifetime !== "temporary");
  };
  const { mountPaths, labels, owner } = member.program;
  // A variable may hold a whole mount. A workload without labels is a patch, whose base has the volumes.
  const isPatch = labels?.size === 0 && /^(?:StatefulSet|Deployment) /.test(owner);
  if (isPatch || !mountPaths.every(isAbsolute)) return undefined;
  // An lnd.conf that was put into a volume by hand may choose another directory or database.
  const confPaths = listLndDirs(member).map(
    (dir) => getValue(member, "configfile") ?? `${dir}/lnd.conf`,
  );
  const hasReadConf = member.entries.some(({ isFlag }) => !isFlag);
  if (!hasReadConf && confPaths.some((path) => mayPersist(expandPath(member, path))))
    return undefined;
  const dataDirs = listDataDirs(member);
  const isPersisted = (dir: string) =>
    databaseFolders.every((folder) => mayPersist(`${dir}/${folder}/database`));
  if (dataDirs.some(isPersisted)) return undefined;
  if (hasKnownPaths(member) && dataDirs.every(isAbsolute)) return { dataDir: dataDirs[0] };
  return mountPaths.some((path) => mayPersist(`${path}/data`)) ? undefined : { dataDir: undefined };
}

/**
 * Lists the folders that may be lnddir, the likeliest first. Its default is in root's home, and for a
 * user without an entry in /etc/passwd in `$HOME`, which container runtimes default to `/`.
 */
function listLndDirs(member: Member): readonly string[] {
  const configured = getValue(member, "lnddir");
  const paths = configured === undefined ? ["~/.lnd", "/root/.lnd", "/.lnd"] : [configured];
  return paths.map((path) => expandPath(member, path));
}

/** Lists the folders that may be the data directory. lnd ignores datadir unless lnddir is the default. */
function listDataDirs(member: Member): readonly string[] {
  const [lndDir, dataDir] = [getValue(member, "lnddir"), getValue(member, "datadir")];
  const derived = listLndDirs(member).map((dir) => `${dir}/data`);
  if (dataDir === undefined) return derived;
  if (lndDir === undefined) return [expandPath(member, dataDir)];
  const mayBeDefault = baseName(expandPath(member, lndDir)) === ".lnd";
  return mayBeDefault ? [expandPath(member, dataDir), ...derived] : derived;
}

/** Returns whether no script can move lnd's files, and its home is either known or unused. */
function hasKnownPaths(member: Member): boolean {
  const { launch } = member.node;
  const main = launch?.processes(0).main;
  if (baseName(main?.argv[0] ?? "") !== "lnd") return false;
  const configured = getValue(member, "lnddir") ?? getValue(member, "datadir");
  if (configured?.startsWith("/")) return true;
  return isOfficialImage(launch?.image) && !launch?.dockerfile && !main?.hasUnknownEnv;
}
