import { type FindScript, readSiblingScript } from "../../../harness/scripts/script-file.ts";
import type { ConfEntry } from "../../../model/deployment/lnd-settings.ts";
import { itemsAt, nodeAt, textAt, type YamlNode } from "../../../model/files/yaml-node.ts";
import { settingsIn } from "../lnd-conf/read-conf.ts";
import type { ComposeInterpolator } from "./compose-texts.ts";

/** Suffixes of images that are named after lnd but are only companion tools. */
const helpers =
  /(mon|monitor|exporter|proxy|ui|gui|web|init|unlock|unlocker|manage|manager|backup|cli|hub|wait)$/;
const lndImage = /(?:^|[-_])lnd(?:$|[-_])/;

/**
 * Reports whether a service runs lnd, judging by its command, or else by its image or build
 * context.
 */
export function runsLnd(
  node: YamlNode,
  argv: readonly string[],
  texts: ComposeInterpolator,
): boolean {
  const [program = ""] = argv;
  if (/(?:^|\/)lnd$/.test(program)) return true;
  if (argv.some((word) => /(?:^|\s)(?:exec\s+)?(?:\S*\/)?lnd\s+--/.test(word))) return true;
  if (nodeAt(node, "entrypoint") !== undefined) return false;
  const image =
    texts.at(node, "image") ?? texts.at(node, "build", "context") ?? texts.at(node, "build");
  const name =
    image
      ?.replace(/[:@][^/]*$/, "")
      .replace(/\/+$/, "")
      .split("/")
      .at(-1) ?? "";
  return lndImage.test(name) && !helpers.test(name);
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
  texts: ComposeInterpolator,
): ReadonlyMap<string, ContainerVariable> {
  const given = nodeAt(service, "environment");
  const pairs: readonly (readonly [string, string | undefined])[] =
    given?.kind === "map"
      ? given.entries.map(({ key }) => [key, textAt(given, key)])
      : itemsAt(service, "environment").map((line) => {
          const [, name = "", value] = /^(\w+)(?:=(.*))?$/s.exec(textAt(line) ?? "") ?? [];
          return [name, value];
        });
  return new Map(
    pairs.flatMap(([name, written]) => {
      if (name === "" || written === undefined) return [];
      return [[name, { value: texts.expand(written), isLiteral: !written.includes("$") }] as const];
    }),
  );
}

/** Lists a service's bind mounts, as host and container paths. */
function readMounts(service: YamlNode, texts: ComposeInterpolator) {
  return itemsAt(service, "volumes").flatMap((volume) => {
    const [short = "", inside = ""] = (texts.at(volume) ?? "").split(":");
    const from = texts.at(volume, "source") ?? short;
    return /^[./~$]/.test(from) ? [{ from, to: texts.at(volume, "target") ?? inside }] : [];
  });
}

/** Returns the host paths at which a service may have a mounted lnd.conf. */
const settingsPaths = (service: YamlNode, texts: ComposeInterpolator) =>
  readMounts(service, texts)
    .filter(({ to }) => /lnd/.test(to))
    .map(({ from, to }) => (/\.conf$/.test(to) ? from : `${from}/lnd.conf`));

/**
 * Returns a function that finds a script by its path in the container, through the service's bind
 * mounts.
 */
export function mountedScripts(
  service: YamlNode,
  {
    texts,
    readFile,
  }: { readonly texts: ComposeInterpolator; readFile(path: string): string | undefined },
): FindScript {
  const mounts = readMounts(service, texts).filter(({ from }) => from.startsWith("."));
  return (path) => {
    const mount = mounts.find(({ to }) => path === to || path.startsWith(`${to}/`));
    const file = mount && `${mount.from}${path.slice(mount.to.length)}`;
    return readSiblingScript(service.position, file ?? "", readFile);
  };
}

/** Reports whether a service may get lnd settings from a mounted file. */
export const mountsSettings = (service: YamlNode, texts: ComposeInterpolator) =>
  settingsPaths(service, texts).length > 0;

/** Reads the lnd settings that come from environment variables and readable mounted files. */
export function mountedSettings(
  service: YamlNode,
  {
    texts,
    readFile,
  }: { readonly texts: ComposeInterpolator; readFile(path: string): string | undefined },
): readonly ConfEntry[] {
  const files = settingsPaths(service, texts)
    .filter((path) => path.startsWith("."))
    .map((file) => ({ file, text: readFile(file) ?? "" }));
  const variables = [...readVariables(service, texts)].map(([file, { value }]) => ({
    file,
    text: value,
  }));
  return settingsIn([...files, ...variables]);
}
