import { scriptStartsLnd, startsLnd } from "@leaderlab/check-launch";
import {
  findShellCall,
  isWatchdogPath,
  itemsAt,
  listLoopbackPorts,
  type ProcessSpec,
  type Substitution,
  textAt,
  toPlainValue,
  type YamlNode,
  type YamlScalar,
} from "@leaderlab/check-model";

/** Returns the scalars of a container's `command` and `args`. */
export const readContainerCommand = (container: YamlNode): readonly YamlScalar[] =>
  [...itemsAt(container, "command"), ...itemsAt(container, "args")].filter(
    (word) => word.kind === "scalar",
  );

/** Splits a container's `command` and `args` into words, including those inside an inline script. */
export const commandWords = (container: YamlNode) =>
  readContainerCommand(container).flatMap(({ text }) => text.split(/\s+/));

/** Returns a container's image. Helm values split it into `repository` and `tag`. */
export function readImage(container: YamlNode): { readonly image?: string } {
  const parts = ["repository", "tag"].flatMap((part) => textAt(container, "image", part) ?? []);
  const image = textAt(container, "image") ?? parts.join(":");
  return image === "" ? {} : { image };
}

/** Returns whether an init container is a sidecar, which keeps running beside the other containers. */
export const isSidecar = (container: YamlNode) => textAt(container, "restartPolicy") === "Always";

/** Returns whether a container runs lnd, judging by its command, its image or its name. */
export function isLnd(container: YamlNode): boolean {
  const image = readImage(container).image?.split("/").at(-1) ?? "";
  const companionPattern =
    /lnd[-_](backup|exporter|metrics|monitor|operator|controller|manager|ui|web)/;
  const words = readContainerCommand(container).map(({ text }) => text);
  return (
    startsLnd(words) ||
    words.some((word) => word.startsWith("--cluster.enable-leader-election")) ||
    (/(?:^|[^a-z])lnd(?:[^a-z]|$)/.test(image) && !companionPattern.test(image)) ||
    /^lnd(?:-\d+)?$/.test(textAt(container, "name") ?? "")
  );
}

/** Returns whether a container uses lnd's image only to run a script, such as one that creates the wallet. */
export function onlyRunsScript(
  container: YamlNode,
  { readFile }: Pick<ProcessSpec, "readFile">,
): boolean {
  const words = readContainerCommand(container).map(({ text }) => text);
  if (/^(?:.*\/)?(?:lncli|lndinit)$/.test(words[0] ?? "")) return true;
  const text = words.join(" ");
  const scripts = (text.match(/(?:\/[\w.-]+)+/g) ?? [])
    .flatMap((path) => readFile(path)?.text.text ?? [])
    .filter((file) => file.startsWith("#!"));
  if (words.some(isWatchdogPath)) return false;
  const isScriptReadable =
    scripts.length > 0 ||
    (findShellCall(words) !== undefined && !/(?:entrypoint|start|run)[\w-]*\.sh\b/.test(text));
  return isScriptReadable && !startsLnd(words) && !scripts.some((item) => scriptStartsLnd(item));
}

export function findLoopbackPorts(container: YamlNode): readonly number[] {
  const words = commandWords(container).filter((word) => word.startsWith("--"));
  const mounts = itemsAt(container, "volumeMounts").map((mount) =>
    JSON.stringify(toPlainValue(mount)),
  );
  const hasConfigFile = [...words, ...mounts].some((text) =>
    /configfile|lnd\.conf|\.lnd\b/.test(text),
  );
  return listLoopbackPorts(
    (flag) => words.flatMap((word) => new RegExp(`^--${flag}=(.*)`).exec(word)?.[1] ?? []),
    !hasConfigFile && words.length > 0,
  );
}

/**
 * Implements the kubelet's expansion in commands: `$(NAME)` becomes the variable's value if it is
 * defined, and `$$` becomes `$`.
 */
export function createKubeletSubstitution(values: ReadonlyMap<string, string>): Substitution {
  return {
    pattern: /\$(?:(\$)|\(([-._A-Za-z][-._A-Za-z0-9]*)\))/g,
    replace: ([, dollar, name = ""]) => dollar ?? values.get(name),
    escape: (text) =>
      text.replace(/\$(?:\$|\(([-._A-Za-z][-._A-Za-z0-9]*)\))/g, (whole, name = "") =>
        whole === "$$" || values.has(name) ? whole.replaceAll("$", () => "$$") : whole,
      ),
  };
}
