import { startsLnd } from "@leaderlab/check-launch";
import {
  baseName,
  findGuardedCommand,
  findVolume,
  itemsAt,
  type MountedFile,
  nodeAt,
  type ProcessSpec,
  textAt,
  type Volume,
  type YamlNode,
} from "@leaderlab/check-model";
import { readSiblingScript } from "@leaderlab/check-shell";
import type { ComposeInterpolator } from "./compose-texts.ts";

/** Suffixes of images that are named after lnd but are only companion tools. */
const companionSuffixes =
  /(mon|monitor|exporter|proxy|ui|gui|web|init|unlock|unlocker|manage|manager|backup|cli|hub|wait)$/;
const lndImage = /(?:^|[-_])lnd(?:$|[-_])/;

/** Returns whether a service runs lnd, judging by its command, or else its image or build context. */
export function runsLnd(
  node: YamlNode,
  argv: readonly string[],
  interpolator: ComposeInterpolator,
): boolean {
  const [program = ""] = argv;
  // Other programs have watchdogs too, so this one must start lnd or a script.
  const runsUnderWatchdog = argv.some((_, at) =>
    /lnd|entrypoint|start|\b(?:ba)?sh$/.test(findGuardedCommand(argv.slice(at))?.[0] ?? ""),
  );
  if (runsUnderWatchdog || startsLnd(argv)) return true;
  const startsScript =
    /\.sh$/.test(program) &&
    argv.every((word) => !/\blncli\b/.test(word)) &&
    /entrypoint|start|run|lnd/.test(program);
  if ((nodeAt(node, "entrypoint") !== undefined && !startsScript) || /(?:^|\/)lncli$/.test(program))
    return false;
  // A build context such as `.` does not identify the program.
  if (nodeAt(node, "build") !== undefined && argv.some((word) => word.startsWith("--bitcoin.node")))
    return true;
  const image =
    interpolator.at(node, "image") ??
    interpolator.at(node, "build", "context") ??
    interpolator.at(node, "build");
  const repository = (image ?? "").replace(/[:@][^/]*$/, "").replace(/\/+$/, "");
  const name = baseName(repository);
  return lndImage.test(name) && !companionSuffixes.test(name);
}

export interface ContainerVariable {
  readonly value: string;
  /** Whether the value is a literal, rather than taken from the environment that compose runs in. */
  readonly isLiteral: boolean;
}

/** Reads a service's `environment`, which is a map or a list of `NAME=value`. */
export function readVariables(
  service: YamlNode,
  interpolator: ComposeInterpolator,
): ReadonlyMap<string, ContainerVariable> {
  const environment = nodeAt(service, "environment");
  const pairs: readonly (readonly [string, string | undefined])[] =
    environment?.kind === "map"
      ? environment.entries.map(({ key }) => [key, textAt(environment, key)])
      : itemsAt(service, "environment").map((line) => {
          const [, name = "", value] = /^(\w+)(?:=(.*))?$/s.exec(textAt(line) ?? "") ?? [];
          return [name, value];
        });
  return new Map(
    pairs.flatMap(([name, rawValue]) => {
      if (name === "" || rawValue === undefined) return [];
      const variable = { value: interpolator.expand(rawValue), isLiteral: !rawValue.includes("$") };
      return [[name, variable] as const];
    }),
  );
}

/** Returns the content of each `env_file`, or undefined for one that is not in the project. */
export function readEnvFiles(
  service: YamlNode,
  readFile: MountContext["readFile"],
): readonly (string | undefined)[] {
  const field = nodeAt(service, "env_file");
  const items = field?.kind === "list" ? field.items : field ? [field] : [];
  return items.map((item) =>
    readFile((textAt(item, "path") ?? textAt(item) ?? "").replace(/^\$(?:PWD|\{PWD\})\//, "")),
  );
}

/** A volume or config of a service. `read` takes a path below the mount point. */
interface ServiceMount extends Volume {
  read?(relativePath: string): MountedFile | undefined;
}

/** What is needed to find the files that a service mounts. */
export interface MountContext {
  readonly interpolator: ComposeInterpolator;
  readonly root?: YamlNode | undefined;
  readFile(path: string): string | undefined;
}

/** Resolves a service's `volumes`, `configs` and `secrets` to the files that it sees. */
export function readServiceMounts(
  service: YamlNode,
  context: MountContext,
): Pick<ProcessSpec, "volumes" | "paths" | "readFile"> {
  const { interpolator, root, readFile } = context;
  const bind = (from: string, path: string, { position }: YamlNode): ServiceMount => {
    const read = (relativePath: string) => {
      // With host networking, an lnd.conf under /etc is looked up next to the Compose file.
      const file = from + relativePath;
      const isHostConf =
        textAt(service, "network_mode") === "host" && /^\/etc\/.*lnd\.conf$/.test(file);
      const text =
        from.startsWith(".") || isHostConf
          ? readSiblingScript(service.position, isHostConf ? baseName(file) : file, readFile)
          : undefined;
      return text && { text };
    };
    const remedy = from.includes("$") ? "set its variable in .env" : "create it there";
    const message = `${from} is mounted as lnd's configuration, and is not among the checked files: ${remedy}`;
    return /\.conf$/.test(path) && read("") === undefined
      ? { path, missing: { message, position } }
      : { path, read, isPersistent: true };
  };
  const volumes = itemsAt(service, "volumes").map((item) => {
    // Split `SOURCE:TARGET`, but not at the colon in `${NAME:-default}`.
    const [source = "", target = source] = (interpolator.at(item) ?? "").split(/:(?![^{]*\})/);
    const path = (interpolator.at(item, "target") ?? target).replace(/\/+$/, "");
    return bind(interpolator.at(item, "source") ?? source, path, item);
  });
  const configs = ["configs", "secrets"].flatMap((field) =>
    itemsAt(service, field).map((item): ServiceMount => {
      const name = textAt(item, "source") ?? textAt(item) ?? "";
      const target = textAt(item, "target") ?? name;
      const path = target.startsWith("/")
        ? target
        : `${field === "secrets" ? "/run/secrets" : ""}/${target}`;
      const content = nodeAt(root, field, name, "content");
      if (content?.kind === "scalar")
        return { path, read: () => ({ text: interpolator.script(content).text }) };
      const file = interpolator.at(root, field, name, "file");
      const mount = bind(file === undefined ? name : file.replace(/^(?![./])/, "./"), path, item);
      const read = (relativePath: string) => {
        const found = mount.read?.(relativePath);
        return found && { ...found, isSecret: field === "secrets" };
      };
      return { ...mount, read };
    }),
  );
  // An override file's mount replaces an earlier one at the same path.
  const mounts = [...volumes, ...configs].toReversed();
  return {
    volumes: mounts,
    paths: mounts.flatMap(({ path }) => {
      if (/\.(?:conf|sh)$/.test(path)) return [path];
      return /lnd/.test(path) ? [`${path}/lnd.conf`] : [];
    }),
    readFile: (path) => {
      const mount = findVolume(mounts, path);
      return mount?.read?.(path.slice(mount.path.length));
    },
  };
}

/** Returns whether a service may get lnd.conf from a path on the host that is not among the project's files. */
export function mountsUnreadSettings(
  service: YamlNode,
  { paths, readFile }: Pick<ProcessSpec, "paths" | "readFile">,
): boolean {
  const hasBindMount = itemsAt(service, "volumes").some((item) =>
    /^[./~$].*lnd/.test(textAt(item) ?? `${textAt(item, "source")}:${textAt(item, "target")}`),
  );
  return hasBindMount && paths.every((path) => readFile(path) === undefined);
}
