import { type FindScript, readSiblingScript } from "../../../harness/scripts/script-file.ts";
import type { ConfEntry } from "../../../model/deployment/lnd-settings.ts";
import { itemsAt, nodeAt, textAt, type YamlNode } from "../../../model/files/yaml-node.ts";
import { settingsIn } from "../lnd-conf/read-conf.ts";
import type { ComposeInterpolator } from "./compose-texts.ts";

/** Suffixes of images that are named after lnd but are only companion tools. */
const companionSuffixes =
  /(mon|monitor|exporter|proxy|ui|gui|web|init|unlock|unlocker|manage|manager|backup|cli|hub|wait)$/;
const lndImage = /(?:^|[-_])lnd(?:$|[-_])/;

/**
 * Reports whether a service runs lnd, judging by its command, or else by its image or build
 * context.
 */
export function runsLnd(
  node: YamlNode,
  argv: readonly string[],
  interpolator: ComposeInterpolator,
): boolean {
  const [program = ""] = argv;
  if (/(?:^|\/)lnd$/.test(program)) return true;
  if (argv.some((word) => /(?:^|\s)(?:exec\s+)?(?:\S*\/)?lnd\s+--/.test(word))) return true;
  if (nodeAt(node, "entrypoint") !== undefined) return false;
  const image =
    interpolator.at(node, "image") ??
    interpolator.at(node, "build", "context") ??
    interpolator.at(node, "build");
  const name =
    image
      ?.replace(/[:@][^/]*$/, "")
      .replace(/\/+$/, "")
      .split("/")
      .at(-1) ?? "";
  return lndImage.test(name) && !companionSuffixes.test(name);
}

/** An environment variable of a container. */
export interface ContainerVariable {
  readonly value: string;
  /**
   * Whether the value is a literal, rather than taken from the environment that compose runs in.
   */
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
      return [
        [
          name,
          { value: interpolator.expand(rawValue), isLiteral: !rawValue.includes("$") },
        ] as const,
      ];
    }),
  );
}

/** Lists a service's bind mounts, as host and container paths. */
function readMounts(service: YamlNode, interpolator: ComposeInterpolator) {
  return itemsAt(service, "volumes").flatMap((volume) => {
    const [hostPath = "", containerPath = ""] = (interpolator.at(volume) ?? "").split(":");
    const from = interpolator.at(volume, "source") ?? hostPath;
    return /^[./~$]/.test(from)
      ? [{ from, to: interpolator.at(volume, "target") ?? containerPath }]
      : [];
  });
}

/** Returns the host paths at which a service may have a mounted lnd.conf. */
const settingsPaths = (service: YamlNode, interpolator: ComposeInterpolator) =>
  readMounts(service, interpolator)
    .filter(({ to }) => /lnd/.test(to))
    .map(({ from, to }) => (/\.conf$/.test(to) ? from : `${from}/lnd.conf`));

/**
 * Returns a function that finds a script by its path in the container, through the service's bind
 * mounts.
 */
export function mountedScripts(
  service: YamlNode,
  {
    interpolator,
    readFile,
  }: { readonly interpolator: ComposeInterpolator; readFile(path: string): string | undefined },
): FindScript {
  const mounts = readMounts(service, interpolator).filter(({ from }) => from.startsWith("."));
  return (path) => {
    const mount = mounts.find(({ to }) => path === to || path.startsWith(`${to}/`));
    const file = mount && `${mount.from}${path.slice(mount.to.length)}`;
    return readSiblingScript(service.position, file ?? "", readFile);
  };
}

/** Reports whether a service may get lnd settings from a mounted file. */
export const mountsSettings = (service: YamlNode, interpolator: ComposeInterpolator) =>
  settingsPaths(service, interpolator).length > 0;

/** Reads the lnd settings that come from environment variables and readable mounted files. */
export function mountedSettings(
  service: YamlNode,
  {
    interpolator,
    readFile,
  }: { readonly interpolator: ComposeInterpolator; readFile(path: string): string | undefined },
): readonly ConfEntry[] {
  const files = settingsPaths(service, interpolator)
    .filter((path) => path.startsWith("."))
    .map((file) => ({ file, text: readFile(file) ?? "" }));
  const variables = [...readVariables(service, interpolator)].map(([file, { value }]) => ({
    file,
    text: value,
  }));
  return settingsIn([...files, ...variables]);
}
