import {
  itemsAt,
  listExtraPaths,
  type MountedFile,
  nodeAt,
  type ProcessSpec,
  textAt,
  unknownValue,
  type Volume,
  type YamlNode,
} from "@leaderlab/check-model";
import type { FindConfig } from "./config-objects.ts";

/** What a container's environment and files depend on. */
export interface PodEnvironment {
  readonly podSpec: YamlNode | undefined;
  readonly findConfig: FindConfig;
  /** The replica, if the values that differ between pods are needed. */
  readonly pod?: { readonly name: string; readonly ordinal: number };
}

/**
 * Resolves a container's `envFrom` and `env`. A value that is not in the checked files becomes a
 * placeholder if `pod` is given, and is left out otherwise.
 */
export function resolveEnv(
  container: YamlNode,
  context: PodEnvironment,
): Pick<ProcessSpec, "env" | "hasUnknownEnv"> {
  const env = new Map<string, string>();
  let hasUnknownEnv = false;
  for (const item of itemsAt(container, "envFrom")) {
    const secret = textAt(item, "secretRef", "name");
    const data = context.findConfig(
      secret === undefined ? "ConfigMap" : "Secret",
      secret ?? textAt(item, "configMapRef", "name") ?? "",
    );
    hasUnknownEnv ||= data === undefined;
    for (const [key, { text }] of data ?? [])
      env.set(`${textAt(item, "prefix") ?? ""}${key}`, text.text);
  }
  for (const item of itemsAt(container, "env")) {
    const name = textAt(item, "name") ?? "";
    const valueFrom = nodeAt(item, "valueFrom");
    const value =
      valueFrom === undefined
        ? expandReferences(textAt(item, "value") ?? "", env)
        : (readReference(valueFrom, context) ?? (context.pod && unknownValue(name)));
    if (value !== undefined) env.set(name, value);
  }
  return { env, hasUnknownEnv };
}

/** Expands `$(NAME)` and `$$` as the kubelet does. An undefined variable is left as it is. */
export function expandReferences(text: string, env: ReadonlyMap<string, string>): string {
  return text.replace(
    /\$(?:(\$)|\(([-.\w]+)\))/g,
    (whole, dollar?: string, name = "") => dollar ?? env.get(name) ?? whole,
  );
}

function readReference(
  valueFrom: YamlNode,
  { findConfig, pod }: PodEnvironment,
): string | undefined {
  const field = textAt(valueFrom, "fieldRef", "fieldPath");
  if (field !== undefined) {
    if (pod === undefined) return undefined;
    if (/^status\.(?:pod|host)IP/.test(field)) return `10.0.0.${pod.ordinal + 1}`;
    if (field.includes("pod-index")) return String(pod.ordinal);
    return /^metadata\.(?:name|uid)$|pod-name|^spec\.nodeName$/.test(field) ? pod.name : undefined;
  }
  const secret = nodeAt(valueFrom, "secretKeyRef");
  const reference = secret ?? nodeAt(valueFrom, "configMapKeyRef");
  const data = findConfig(
    secret === undefined ? "ConfigMap" : "Secret",
    textAt(reference, "name") ?? "",
  );
  return data?.get(textAt(reference, "key") ?? "")?.text.text;
}

/** Resolves a container's `volumeMounts` to the files that it sees. */
export function resolveMounts(
  container: YamlNode,
  context: PodEnvironment,
): Pick<ProcessSpec, "volumes" | "paths" | "readFile"> {
  const files = new Map<string, MountedFile>();
  const volumes = itemsAt(container, "volumeMounts").map((mount): Volume => {
    const name = textAt(mount, "name") ?? "";
    const path = (textAt(mount, "mountPath") ?? "").replace(/\/+$/, "");
    const expression = textAt(mount, "subPathExpr");
    const podPath = expression && expandReferences(expression, resolveEnv(container, context).env);
    const subPath = textAt(mount, "subPath") ?? podPath;
    const volume = itemsAt(context.podSpec, "volumes").find(
      (item) => textAt(item, "name") === name,
    );
    const sources = [volume, ...itemsAt(volume, "projected", "sources")].flatMap((item) =>
      readVolumeSource(item, context.findConfig),
    );
    for (const [key, file] of sources.flatMap(({ data }) => [...(data ?? [])])) {
      if (subPath === undefined) files.set(`${path}/${key}`, file);
      else if (`${key}/`.startsWith(`${subPath}/`))
        files.set(path + key.slice(subPath.length), file);
    }
    if (sources.length === 0) {
      const id = subPath === undefined ? name : `${name}/${subPath}`;
      return { path, id, podPath, isPersistent: nodeAt(volume, "emptyDir") === undefined };
    }
    const missing = sources.find(({ data, isBlank }) => data === undefined || isBlank);
    const message = `${missing?.name} may hold lnd.conf, and is not among the checked files: pass its manifest too`;
    return { path, podPath, ...(missing && { missing: { message, position: missing.position } }) };
  });
  return { volumes, paths: [...files.keys()], readFile: (path) => files.get(path) };
}

function readVolumeSource(volume: YamlNode | undefined, findConfig: FindConfig) {
  const secret = nodeAt(volume, "secret");
  const node = secret ?? nodeAt(volume, "configMap");
  if (node === undefined) return [];
  const kind = secret === undefined ? "ConfigMap" : "Secret";
  const name = textAt(node, "secretName") ?? textAt(node, "name") ?? "";
  const all = findConfig(kind, name);
  const items = itemsAt(node, "items").flatMap((item) => {
    const file = all?.get(textAt(item, "key") ?? "");
    return file === undefined ? [] : [[textAt(item, "path") ?? "", file] as const];
  });
  const data = all && (nodeAt(node, "items") === undefined ? all : new Map(items));
  // A Secret without data is filled in by something else.
  return [{ name: `${kind} ${name}`, position: node.position, data, isBlank: all?.size === 0 }];
}

/** Returns the paths that may contain programs which a container's image lacks. */
export function readExtraPaths(container: YamlNode, context: PodEnvironment): readonly string[] {
  const words = [["command"], ["args"], ["lifecycle", "postStart", "exec", "command"]].flatMap(
    (path) => itemsAt(container, ...path),
  );
  const commands = words.map((word) => textAt(word) ?? "").join(" ");
  const mounts = itemsAt(container, "volumeMounts").map(
    (mount) => textAt(mount, "mountPath") ?? "/",
  );
  return listExtraPaths(mounts, commands, resolveMounts(container, context).readFile);
}
