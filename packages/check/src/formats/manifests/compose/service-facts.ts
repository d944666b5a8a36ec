import type { ConfEntry } from "../../../model/deployment/lnd-settings.ts";
import { itemsAt, nodeAt, textAt, type YamlNode } from "../../../model/files/yaml-node.ts";
import { type FindScript, scriptBeside } from "../../../play/scripts/script-file.ts";
import { settingsIn } from "../lnd-conf/read-conf.ts";
import type { ComposeTexts } from "./compose-texts.ts";

/** Programs around lnd, whose images are named after it. */
const helpers =
  /(mon|monitor|exporter|proxy|ui|gui|web|init|unlock|unlocker|manage|manager|backup|cli|hub|wait)$/;
const lndImage = /(?:^|[-_])lnd(?:$|[-_])/;

/** Whether a service runs an lnd: by its command, or else by its image, its build or its name. */
export function runsLnd(node: YamlNode, argv: readonly string[], texts: ComposeTexts): boolean {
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

/** A variable of a container. */
export interface GivenVariable {
  readonly value: string;
  /** Whether it has a value of its own, and not that of the environment in which compose runs. */
  readonly isGiven: boolean;
}

/** A service's `environment`, a map or a list of `NAME=value`. */
export function variablesOf(
  service: YamlNode,
  texts: ComposeTexts,
): ReadonlyMap<string, GivenVariable> {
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
      return [[name, { value: texts.expand(written), isGiven: !written.includes("$") }] as const];
    }),
  );
}

/** What a service mounts from the machine: a path there, and one in the container. */
function mountsOf(service: YamlNode, texts: ComposeTexts) {
  return itemsAt(service, "volumes").flatMap((volume) => {
    const [short = "", inside = ""] = (texts.at(volume) ?? "").split(":");
    const from = texts.at(volume, "source") ?? short;
    return /^[./~$]/.test(from) ? [{ from, to: texts.at(volume, "target") ?? inside }] : [];
  });
}

/** The files that a service mounts as lnd's settings, as paths on the machine. */
const settingsPaths = (service: YamlNode, texts: ComposeTexts) =>
  mountsOf(service, texts)
    .filter(({ to }) => /lnd/.test(to))
    .map(({ from, to }) => (/\.conf$/.test(to) ? from : `${from}/lnd.conf`));

/** Finds the scripts of a project that a service mounts. */
export function mountedScripts(
  service: YamlNode,
  { texts, readFile }: { readonly texts: ComposeTexts; readFile(path: string): string | undefined },
): FindScript {
  const mounts = mountsOf(service, texts).filter(({ from }) => from.startsWith("."));
  return (path) => {
    const mount = mounts.find(({ to }) => path === to || path.startsWith(`${to}/`));
    const file = mount && `${mount.from}${path.slice(mount.to.length)}`;
    return scriptBeside(service.position, file ?? "", readFile);
  };
}

/** Whether a service may get settings from files of the machine. */
export const mountsSettings = (service: YamlNode, texts: ComposeTexts) =>
  settingsPaths(service, texts).length > 0;

/** The settings of an lnd besides its flags, as far as they can be read: in variables, and in mounted files. */
export function mountedSettings(
  service: YamlNode,
  { texts, readFile }: { readonly texts: ComposeTexts; readFile(path: string): string | undefined },
): readonly ConfEntry[] {
  const files = settingsPaths(service, texts)
    .filter((path) => path.startsWith("."))
    .map((file) => ({ file, text: readFile(file) ?? "" }));
  const variables = [...variablesOf(service, texts)].map(([file, { value }]) => ({
    file,
    text: value,
  }));
  return settingsIn([...files, ...variables]);
}
