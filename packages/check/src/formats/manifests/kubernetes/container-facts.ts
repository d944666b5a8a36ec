import { shellOf } from "../../../model/deployment/read-probe.ts";
import {
  itemsAt,
  nodeAt,
  textAt,
  toPlainValue,
  type YamlNode,
  type YamlScalar,
} from "../../../model/files/yaml-node.ts";
import type { Substitution } from "../../../model/scripts/script-text.ts";

/** Returns the scalars of a container's `command` and `args`. */
export const readContainerCommand = (container: YamlNode): readonly YamlScalar[] =>
  [...itemsAt(container, "command"), ...itemsAt(container, "args")].filter(
    (word) => word.kind === "scalar",
  );

/**
 * Splits a container's `command` and `args` into words, including those inside an inline script.
 */
export const commandWords = (container: YamlNode) =>
  readContainerCommand(container).flatMap(({ text }) => text.split(/\s+/));

/** Returns a container's image. Helm values split it into `repository` and `tag`. */
export function readImage(container: YamlNode): { readonly image?: string } {
  const parts = ["repository", "tag"].flatMap((part) => textAt(container, "image", part) ?? []);
  const image = textAt(container, "image") ?? parts.join(":");
  return image === "" ? {} : { image };
}

/** Whether a container runs lnd, by its image or its name. */
export function isLnd(container: YamlNode): boolean {
  const image = readImage(container).image?.split("/").at(-1) ?? "";
  const companionPattern =
    /lnd[-_](backup|exporter|metrics|monitor|operator|controller|manager|ui|web)/;
  return (
    (/(?:^|[^a-z])lnd(?:[^a-z]|$)/.test(image) && !companionPattern.test(image)) ||
    /^lnd(?:-\d+)?$/.test(textAt(container, "name") ?? "")
  );
}

/**
 * Reports whether a container uses lnd's image only to run a script, for example to create the
 * wallet.
 */
export function onlyRunsScript(container: YamlNode): boolean {
  const words = readContainerCommand(container).map(({ text }) => text);
  return shellOf(words) !== undefined && !/(^|[\s/;&])lnd(\s|$)/m.test(words.join(" "));
}

/** Returns the environment variables that have a literal value in the manifest. */
export function readEnv(container: YamlNode): ReadonlyMap<string, string> {
  return new Map(
    itemsAt(container, "env").flatMap((entry) => {
      const [name, value] = [textAt(entry, "name"), textAt(entry, "value")];
      return name === undefined || value === undefined ? [] : [[name, value] as const];
    }),
  );
}

/**
 * Returns the ports on which lnd listens on localhost only. That is the default, which applies if
 * the container has flags but no configuration file.
 */
export function findLocalPorts(container: YamlNode): readonly number[] {
  const words = commandWords(container).filter((word) => word.startsWith("--"));
  const mounts = itemsAt(container, "volumeMounts").map((mount) =>
    JSON.stringify(toPlainValue(mount)),
  );
  const hasFile = [...words, ...mounts].some((text) => /configfile|lnd\.conf|\.lnd\b/.test(text));
  const defaults = { rpclisten: 10_009, restlisten: 8080 };
  return Object.entries(defaults).flatMap(([flag, port]) => {
    const addresses = words.flatMap((word) => new RegExp(`^--${flag}=(.*)`).exec(word)?.[1] ?? []);
    if (addresses.length === 0) return hasFile || words.length === 0 ? [] : [port];
    const isLocal = addresses.every((address) => /^(localhost|127\.|\[::1\])/.test(address));
    return isLocal ? addresses.map((address) => Number(/:(\d+)$/.exec(address)?.[1] ?? port)) : [];
  });
}

/**
 * Implements the kubelet's expansion in commands: `$(NAME)` becomes the variable's value if it is
 * defined, and `$$` becomes `$`.
 */
export function readVariables(container: YamlNode): Substitution {
  const values = readEnv(container);
  return {
    pattern: /\$(?:(\$)|\(([-._A-Za-z][-._A-Za-z0-9]*)\))/g,
    replace: ([, dollar, name = ""]) => dollar ?? values.get(name),
    escape: (text) =>
      text.replace(/\$(?:\$|\(([-._A-Za-z][-._A-Za-z0-9]*)\))/g, (whole, name = "") =>
        whole === "$$" || values.has(name) ? whole.replaceAll("$", () => "$$") : whole,
      ),
  };
}

/**
 * Returns a predicate for whether an argument can differ between pods, because it uses a variable
 * from `valueFrom` or `envFrom`, or the hostname. Without a shell, only `$(NAME)` of a declared
 * variable is expanded, so `$(HOSTNAME)` stays literal.
 */
export function detectPerPodValues(
  container: YamlNode,
  { isInShell, hasOwnHostname }: { readonly isInShell: boolean; readonly hasOwnHostname: boolean },
): (value: string) => boolean {
  const env = itemsAt(container, "env");
  const hasEnvFrom = nodeAt(container, "envFrom") !== undefined;
  const variesByPod = (name: string) => {
    const found = env.find((entry) => textAt(entry, "name") === name);
    if (found !== undefined) return nodeAt(found, "valueFrom") !== undefined;
    return hasEnvFrom || (isInShell && name === "HOSTNAME" && hasOwnHostname);
  };
  return (value) =>
    [...value.matchAll(/\$(\()?\{?(\w+)/g)].some(([, isCall, name = ""]) => {
      if (!isInShell) return isCall !== undefined && variesByPod(name);
      // `$(hostname)` is a command substitution here.
      if (isCall !== undefined) return variesByPod(name) || name !== "hostname" || hasOwnHostname;
      return variesByPod(name);
    });
}

/**
 * Returns the lncli flags that are needed if lnd uses a non-default folder, certificate or port.
 */
export function deriveLncliFlags(container: YamlNode): readonly string[] {
  return commandWords(container).flatMap((word) => {
    const found = /^--?(lnddir|tlscertpath)=([\w./-]+)$/.exec(word);
    if (found !== null) return [`--${found[1]}=${found[2]}`];
    const port = /^--?rpclisten=\S*?:?(\d+)$/.exec(word)?.[1];
    return port === undefined || port === "10009" ? [] : [`--rpcserver=localhost:${port}`];
  });
}
