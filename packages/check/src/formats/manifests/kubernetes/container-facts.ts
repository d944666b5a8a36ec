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

/** The scalars of its command and arguments. */
export const commandOf = (container: YamlNode): readonly YamlScalar[] =>
  [...itemsAt(container, "command"), ...itemsAt(container, "args")].filter(
    (word) => word.kind === "scalar",
  );

/** The words of its command and arguments, also those inside a script. */
export const wordsOf = (container: YamlNode) =>
  commandOf(container).flatMap(({ text }) => text.split(/\s+/));

/** Its image; the values of a chart have it in parts. */
export function imageOf(container: YamlNode): { readonly image?: string } {
  const parts = ["repository", "tag"].flatMap((part) => textAt(container, "image", part) ?? []);
  const image = textAt(container, "image") ?? parts.join(":");
  return image === "" ? {} : { image };
}

/** Whether a container runs lnd, by its image or its name. */
export function isLnd(container: YamlNode): boolean {
  const image = imageOf(container).image?.split("/").at(-1) ?? "";
  const isOther = /lnd[-_](backup|exporter|metrics|monitor|operator|controller|manager|ui|web)/;
  return (
    (/(?:^|[^a-z])lnd(?:[^a-z]|$)/.test(image) && !isOther.test(image)) ||
    /^lnd(?:-\d+)?$/.test(textAt(container, "name") ?? "")
  );
}

/** Whether an lnd's image only runs a script in a container, which makes the wallet or copies files. */
export function onlyRunsScript(container: YamlNode): boolean {
  const words = commandOf(container).map(({ text }) => text);
  return shellOf(words) !== undefined && !/(^|[\s/;&])lnd(\s|$)/m.test(words.join(" "));
}

/** A container's variables that the file has the values of. */
export function variablesIn(container: YamlNode): ReadonlyMap<string, string> {
  return new Map(
    itemsAt(container, "env").flatMap((entry) => {
      const [name, value] = [textAt(entry, "name"), textAt(entry, "value")];
      return name === undefined || value === undefined ? [] : [[name, value] as const];
    }),
  );
}

/**
 * The ports on which lnd listens for its own machine only: by its flags, or by default when flags are all the settings
 * that it has.
 */
export function localPortsOf(container: YamlNode): readonly number[] {
  const words = wordsOf(container).filter((word) => word.startsWith("--"));
  const mounts = itemsAt(container, "volumeMounts").map((mount) =>
    JSON.stringify(toPlainValue(mount)),
  );
  const hasFile = [...words, ...mounts].some((text) => /configfile|lnd\.conf|\.lnd\b/.test(text));
  const defaults = { rpclisten: 10_009, restlisten: 8080 };
  return Object.entries(defaults).flatMap(([flag, port]) => {
    const given = words.flatMap((word) => new RegExp(`^--${flag}=(.*)`).exec(word)?.[1] ?? []);
    if (given.length === 0) return hasFile || words.length === 0 ? [] : [port];
    const isLocal = given.every((address) => /^(localhost|127\.|\[::1\])/.test(address));
    return isLocal ? given.map((address) => Number(/:(\d+)$/.exec(address)?.[1] ?? port)) : [];
  });
}

/** Before a command runs, the kubelet replaces `$(NAME)` by the variable, if there is one, and `$$` by `$`. */
export function variablesOf(container: YamlNode): Substitution {
  const values = variablesIn(container);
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
 * Whether a value in a command differs from pod to pod, because of a variable that Kubernetes sets from the pod, or one
 * that may come from elsewhere. Without a shell, only `$(NAME)` is replaced, and only if the container has that variable:
 * `$(HOSTNAME)` stays as it is.
 */
export function ownValues(
  container: YamlNode,
  { isInShell, hasOwnHostname }: { readonly isInShell: boolean; readonly hasOwnHostname: boolean },
): (value: string) => boolean {
  const env = itemsAt(container, "env");
  const isOpen = nodeAt(container, "envFrom") !== undefined;
  const isOwn = (name: string) => {
    const found = env.find((entry) => textAt(entry, "name") === name);
    if (found !== undefined) return nodeAt(found, "valueFrom") !== undefined;
    return isOpen || (isInShell && name === "HOSTNAME" && hasOwnHostname);
  };
  return (value) =>
    [...value.matchAll(/\$(\()?\{?(\w+)/g)].some(([, isCall, name = ""]) => {
      if (!isInShell) return isCall !== undefined && isOwn(name);
      // `$(hostname)` calls a program.
      if (isCall !== undefined) return isOwn(name) || name !== "hostname" || hasOwnHostname;
      return isOwn(name);
    });
}

/** When lnd's folder or certificate is not in the default place, lncli needs the flags for it. */
export function lncliFlagsOf(container: YamlNode): readonly string[] {
  return wordsOf(container).flatMap((word) => {
    const found = /^--?(lnddir|tlscertpath)=([\w./-]+)$/.exec(word);
    if (found !== null) return [`--${found[1]}=${found[2]}`];
    const port = /^--?rpclisten=\S*?:?(\d+)$/.exec(word)?.[1];
    return port === undefined || port === "10009" ? [] : [`--rpcserver=localhost:${port}`];
  });
}
