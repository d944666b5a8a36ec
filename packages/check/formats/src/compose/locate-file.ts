import {
  booleanAt,
  cleanPath,
  type FileMount,
  findVolume,
  itemsAt,
  type LintSettings,
  type LocateFile,
  nodeAt,
  textAt,
  type YamlNode,
} from "@leaderlab/check-model";
import { nearest } from "@leaderlab/text";
import type { MountContext } from "./service-facts.ts";

/** What is needed to tell where a service's files come from. */
export type LocateContext = MountContext & Pick<LintSettings, "listFiles">;

/** A mount, with the lookup for the paths below it. The mount point itself is the empty path. */
interface Mount {
  readonly path: string;
  locate(relativePath: string): FileMount;
}

/** Returns a service's mount points, and the lookup for its paths. */
export function createFileLocator(
  name: string,
  service: YamlNode,
  context: LocateContext,
): { readonly locate: LocateFile; readonly mountPaths: readonly string[] } {
  // An override file's mount replaces an earlier one at the same path.
  const mounts = [
    ...itemsAt(service, "volumes").map((item) => readVolume(name, item, context)),
    ...["configs", "secrets"].flatMap((field) =>
      itemsAt(service, field).map((item) => readConfig(field, item, context)),
    ),
  ].toReversed();
  const hasVolumesFrom = nodeAt(service, "volumes_from") !== undefined;
  return {
    mountPaths: mounts.map(({ path }) => path),
    locate(path) {
      const mount = findVolume(mounts, path);
      if (mount !== undefined || !hasVolumesFrom)
        return mount?.locate(path.slice(mount.path.length));
      return { kind: "volume", id: path, source: "volumes_from", isShared: true, lifetime: "host" };
    },
  };
}

function readVolume(service: string, item: YamlNode, context: LocateContext): Mount {
  const { interpolator, root } = context;
  // Split `SOURCE:TARGET:MODE`, but not at the colon in `${NAME:-default}`.
  const parts = (interpolator.at(item) ?? "").split(/:(?![^{]*\})/);
  const [first, second, mode = ""] = parts;
  const source = interpolator.at(item, "source") ?? (second === undefined ? undefined : first);
  const path = cleanPath(interpolator.at(item, "target") ?? second ?? first ?? "");
  const isReadOnly = /\bro\b/.test(mode) || booleanAt(item, "read_only") === true;
  if (source !== undefined && /^[./~$]/.test(source))
    return {
      path,
      locate: (relativePath) => locateOnHost(source, relativePath, isReadOnly, context),
    };
  const volume = nodeAt(root, "volumes", source ?? "");
  const isExternal = booleanAt(volume, "external") || nodeAt(volume, "driver_opts") !== undefined;
  const namedLifetime = isExternal ? "host" : "persistent";
  const subPath = interpolator.at(item, "volume", "subpath") ?? "";
  return {
    path,
    locate: (relativePath) => ({
      kind: "volume",
      id: cleanPath(`volume ${source ?? service + path}/${subPath}/${relativePath}`),
      source: `volume ${source ?? path}`,
      isShared: source !== undefined,
      lifetime: source === undefined ? "temporary" : namedLifetime,
    }),
  };
}

function readConfig(field: string, item: YamlNode, context: LocateContext): Mount {
  const { interpolator, root } = context;
  const name = textAt(item, "source") ?? textAt(item) ?? "";
  const target = textAt(item, "target") ?? name;
  const folder = field === "secrets" ? "/run/secrets/" : "/";
  const file = interpolator.at(root, field, name, "file")?.replace(/^(?![./~$])/, "./");
  const source = `${field.slice(0, -1)} ${name}`;
  const locate = (relativePath: string): FileMount => {
    if (relativePath !== "")
      return { kind: "absent", reason: `${source} is a file`, isReadOnly: true, isCertain: true };
    if (nodeAt(root, field, name) === undefined)
      return {
        kind: "absent",
        reason: `the project defines no ${source}`,
        isReadOnly: true,
        isCertain: false,
      };
    if (file !== undefined) return locateOnHost(file, "", true, context);
    const text = interpolator.at(root, field, name, "content");
    return { kind: "provided", id: source, source, isReadOnly: true, text };
  };
  return { path: cleanPath(target.startsWith("/") ? target : folder + target), locate };
}

/**
 * Looks for a file in a bind mount. Secrets are often not committed, so a missing file is only
 * reported as absent if a similar name suggests a typo.
 */
function locateOnHost(
  source: string,
  relativePath: string,
  isReadOnly: boolean,
  context: LocateContext,
): FileMount {
  const id = cleanPath(source + relativePath);
  const isLocal = source.startsWith(".");
  const text = isLocal ? context.readFile(id) : undefined;
  const lookalike = isLocal && text === undefined ? findLookalike(id, context) : undefined;
  if (lookalike !== undefined) {
    const reason = `the project has ${lookalike}, but no ${id}`;
    return { kind: "absent", reason, isReadOnly, isCertain: false };
  }
  return text !== undefined || relativePath === ""
    ? { kind: "provided", id, source: source + relativePath, isReadOnly, text }
    : { kind: "volume", id, source, isShared: true, lifetime: "host" };
}

const isWalletPassword = (name: string) =>
  /pass|pw/i.test(name) && !/postgres|pg|db|rpc|bitcoin|etcd|tor|admin|grafana/i.test(name);

/**
 * Returns the file that a missing path probably meant: another password file or certificate in the
 * same folder, or a file of the same name in a folder with a similar name.
 */
function findLookalike(path: string, { listFiles = () => [] }: LocateContext): string | undefined {
  const [name = "", folderName, ...parents] = path.split("/").reverse();
  const parent = parents.reverse().join("/") || ".";
  const folder = folderName === undefined ? "." : `${parent}/${folderName}`;
  const names = listFiles(folder);
  if (names.includes(name)) return undefined;
  const getCertificateName = (file: string) => /^(.*)\.ce?rt$/.exec(file)?.[1];
  // Hidden files, templates, scripts, documents and encrypted copies cannot be what was meant.
  const isUnusable = (file: string) =>
    /^\.|\.(?:example|sample|dist|template|sh|md|enc|gpg|age)\b/.test(file);
  const hasSamePurpose = (other: string) =>
    isWalletPassword(name)
      ? isWalletPassword(other)
      : getCertificateName(other) === (getCertificateName(name) ?? "/");
  const sibling = names.find((other) => !isUnusable(other) && hasSamePurpose(other));
  if (sibling !== undefined) return cleanPath(`${folder}/${sibling}`);
  const similar =
    names.length === 0 && folderName ? nearest(folderName, listFiles(parent)) : undefined;
  const hasFile = similar !== undefined && listFiles(`${parent}/${similar}`).includes(name);
  return hasFile ? cleanPath(`${parent}/${similar}/${name}`) : undefined;
}
