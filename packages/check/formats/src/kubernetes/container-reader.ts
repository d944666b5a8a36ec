import {
  createWaiter,
  findEntry,
  findShellCall,
  isAboutLnd,
  itemsAt,
  joinScalars,
  mentionsTlsConfig,
  type Notice,
  nodeAt,
  type ParsedContainer,
  type ParsedProbe,
  type PodContainer,
  type ProbeRole,
  type ProxiedProbe,
  SourcePositions,
  type SourceText,
  scriptFromScalar,
  textAt,
  type YamlNode,
} from "@leaderlab/check-model";
import { type ParsedCommand, withScriptFile } from "@leaderlab/check-shell";
import { readBooleanField } from "./check-fields.ts";
import type { FindConfig } from "./config-objects.ts";
import { readExtraPaths, resolveEnv, resolveMounts } from "./container-environment.ts";
import {
  createKubeletSubstitution,
  findLoopbackPorts,
  isLnd,
  isSidecar,
  readImage,
} from "./container-facts.ts";
import { type ProxyContainer, proxyContainer } from "./proxy-container.ts";
import type { PodSource } from "./read-pods.ts";
import {
  fieldPositions,
  handlers,
  namedPorts,
  readProbeAction,
  readProbeTimings,
} from "./read-probe-field.ts";

export const probeFields: readonly (readonly [field: string, role: ProbeRole])[] = [
  ["startupProbe", "startup"],
  ["livenessProbe", "liveness"],
  ["readinessProbe", "readiness"],
];

interface PodContext {
  readonly proxies: readonly ProxyContainer[];
  readonly usesHostNetwork: boolean;
  /** Whether the enclosing file mentions lnd, in which case lnd's port is enough to identify a probe. */
  readonly isInLndsFile?: boolean;
  /** Collects the probes that target a `leaderlab proxy` sidecar. */
  readonly proxied: ProxiedProbe[];
  /** Undefined when the pod is not in the file. */
  readonly podSpec: YamlNode | undefined;
  readonly findConfig: FindConfig;
}

/** The context for a container whose pod is not in the file. */
export const noPod: PodContext = {
  proxies: [],
  usesHostNetwork: false,
  proxied: [],
  podSpec: undefined,
  findConfig: () => undefined,
};

export interface ParsedPod {
  readonly containers: readonly ParsedContainer[];
  readonly parts: readonly PodContainer[];
  /** The commands and probes that must pass before lnd's container starts. */
  readonly startupBlockers: readonly ParsedProbe[];
  readonly findConfig: FindConfig;
  readonly proxies: readonly ProxyContainer[];
}

/** Reads the probes and wait scripts of a file's containers. */
export class ContainerReader {
  readonly #source: SourceText;
  readonly #positions: SourcePositions;
  readonly notices: Notice[];
  readonly #names = new Map<string, number>();

  constructor(source: SourceText, notices: Notice[]) {
    this.#source = source;
    this.#positions = new SourcePositions(source);
    this.notices = notices;
  }

  readPod({ name: owner, podSpec }: PodSource, findConfig: FindConfig): ParsedPod {
    const [init, main] = [itemsAt(podSpec, "initContainers"), itemsAt(podSpec, "containers")];
    const proxies = [...init, ...main].flatMap((node) => proxyContainer(node) ?? []);
    const usesHostNetwork = readBooleanField(podSpec, "hostNetwork");
    const context: PodContext = { proxies, usesHostNetwork, proxied: [], podSpec, findConfig };
    const containers: ParsedContainer[] = [];
    const parts: (PodContainer & { readonly isLnd: boolean })[] = [];
    const read = (node: YamlNode, kind: string) => {
      const proxied: ProxiedProbe[] = [];
      const name = this.#uniqueName(node, `${owner}, ${kind}`);
      const container = this.container(node, name, { ...context, proxied });
      if (container !== undefined) containers.push(container);
      // An app container may wait for lnd before it starts.
      containers.push(...this.#readWaiter(node, name, context, /\b(?:while|until|for)\b/));
      const probes = container?.probes.filter(({ isHook }) => isHook !== true) ?? [];
      parts.push({ probes, proxied, isLnd: isLnd(node) });
    };
    const initContainers = new Set<ParsedContainer>();
    for (const node of init) {
      if (isSidecar(node)) read(node, "sidecar");
      else {
        this.#rejectProbes(node);
        const name = this.#uniqueName(node, `${owner}, init container`);
        for (const waiter of this.#readWaiter(node, name, context)) {
          containers.push(waiter);
          initContainers.add(waiter);
        }
      }
    }
    // The kubelet also waits for a sidecar's startup probe and postStart hook, but not for its command.
    const startupBlockers = containers.flatMap((container) =>
      container.probes.filter(
        ({ probe, isHook }) => initContainers.has(container) || probe.role === "startup" || isHook,
      ),
    );
    for (const node of main) read(node, "container");
    for (const node of itemsAt(podSpec, "ephemeralContainers")) this.#rejectProbes(node);
    return {
      containers: containers.map((container) => ({ ...container, owner })),
      parts: parts.toSorted((a, b) => Number(b.isLnd) - Number(a.isLnd)),
      proxies,
      startupBlockers,
      findConfig,
    };
  }

  container(node: YamlNode, name: string, pod = noPod): ParsedContainer | undefined {
    const probeNodes = probeFields.flatMap(([field, role]) => {
      const fieldNode = nodeAt(node, field);
      return fieldNode?.kind === "map" && !this.#targetsProxy(node, role, fieldNode, pod)
        ? [{ field, role, fieldNode }]
        : [];
    });
    if (probeNodes.length === 0 && nodeAt(node, "lifecycle", "postStart") === undefined) {
      return undefined;
    }
    const byNameOnly = pod.isInLndsFile !== true;
    if (
      !isLnd(node) &&
      !probeNodes.some(({ fieldNode }) => isAboutLnd(joinScalars(fieldNode), { byNameOnly }))
    ) {
      this.notices.push({
        message: `${name} does not look like lnd; its probes are not checked`,
        position: node.position,
      });
      return undefined;
    }
    const probes = probeNodes.flatMap(({ field, role, fieldNode }) =>
      this.#readProbe(node, name, field, role, fieldNode, pod),
    );
    const all = [...probes, ...this.#readHook(node, name, pod)];
    const env = resolveEnv(node, pod).env;
    return all.length === 0 ? undefined : { name, ...readImage(node), env, probes: all };
  }

  #targetsProxy(
    node: YamlNode,
    role: ProbeRole,
    fieldNode: YamlNode,
    { proxies, proxied }: PodContext,
  ): boolean {
    const handler = ["httpGet", "grpc", "tcpSocket"].find(
      (name) => nodeAt(fieldNode, name) !== undefined,
    );
    if (handler === undefined || role === "waiter") return false;
    const portText = textAt(fieldNode, handler, "port") ?? "";
    const port = namedPorts(node).get(portText) ?? Number(portText);
    const proxy = proxies.find(({ adminPort }) => adminPort === port);
    if (proxy === undefined) return false;
    proxied.push({
      role,
      timings: readProbeTimings(fieldNode, role),
      reachesAllNodes: proxy.reachesAllNodes,
    });
    return true;
  }

  #readHook(container: YamlNode, name: string, pod: PodContext): readonly ParsedProbe[] {
    const fieldNode = nodeAt(container, "lifecycle", "postStart", "exec");
    const command = this.#readCommand(container, itemsAt(fieldNode, "command"), pod);
    if (
      fieldNode === undefined ||
      command.script === undefined ||
      !isAboutLnd(command.script.text.text)
    )
      return [];
    const probeOptions = {
      ...readImage(container),
      ...readClientSettings(container, pod),
      isHook: true,
    };
    return [createWaiter(`${name}, postStart`, command, fieldNode.position, probeOptions)];
  }

  #readProbe(
    container: YamlNode,
    name: string,
    field: string,
    role: ProbeRole,
    fieldNode: YamlNode,
    pod: PodContext,
  ): readonly ParsedProbe[] {
    const timings = readProbeTimings(fieldNode, role);
    const action = readProbeAction(fieldNode, namedPorts(container), this.notices);
    if (action === undefined) return [];
    const words = itemsAt(fieldNode, "exec", "command");
    const command = action.kind === "exec" ? this.#readCommand(container, words, pod) : undefined;
    const expanded =
      command === undefined ? action : { kind: "exec" as const, command: command.argv };
    const probe = {
      name: `${name}, ${field}`,
      role,
      action: expanded,
      timings,
      position: fieldNode.position,
    };
    return [
      {
        probe,
        ...readImage(container),
        ...(command?.script !== undefined && { script: command.script }),
        isContainer: true,
        extraPaths: readExtraPaths(container, pod),
        ...readClientSettings(container, pod),
        ...(!(targetsLocalhost(fieldNode) && pod.usesHostNetwork) && {
          loopbackPorts: findLoopbackPorts(container),
        }),
        targetsKubernetesNode: targetsLocalhost(fieldNode) && !pod.usesHostNetwork,
        fields: fieldPositions(fieldNode),
        ...locateHandler(fieldNode, this.#source, this.#positions),
      },
    ];
  }

  /** Reads a container's command if it waits for lnd. Only init containers can do so without a loop. */
  #readWaiter(
    node: YamlNode,
    name: string,
    pod: PodContext,
    loopPattern = /(?:)/,
  ): readonly ParsedContainer[] {
    const words = [...itemsAt(node, "command"), ...itemsAt(node, "args")];
    const command = this.#readCommand(node, words, pod);
    const text = command.script?.text.text ?? command.argv.join(" ");
    const lndQuery = /\blncli\b|\/v1\/(?:state|getinfo)\b|\b10009\b|\bwait-ready\b/;
    if (!loopPattern.test(text) || !lndQuery.test(text)) return [];
    const fields = { ...readImage(node), env: resolveEnv(node, pod).env };
    const position = command.script?.text.position([0, text.length]) ?? words[0]?.position;
    const settings = { ...fields, ...readClientSettings(node, pod) };
    return [
      { name, ...fields, probes: [createWaiter(`${name}, command`, command, position, settings)] },
    ];
  }

  #readCommand(container: YamlNode, words: readonly YamlNode[], pod: PodContext): ParsedCommand {
    const substitution = createKubeletSubstitution(resolveEnv(container, pod).env);
    const scripts = words.map((word) =>
      word.kind === "scalar"
        ? scriptFromScalar(this.#source, this.#positions, word, substitution)
        : undefined,
    );
    const argv = scripts.map((script) => script?.text ?? "");
    const shell = findShellCall(argv);
    const text = scripts[shell?.index ?? -1];
    const command = {
      argv,
      ...(shell !== undefined && text !== undefined && { script: { text, shell: shell.shell } }),
    };
    const { readFile } = resolveMounts(container, pod);
    return withScriptFile(command, (path) => {
      const file = readFile(path);
      // A report shows the commands of a probe, so a script in a Secret stays unknown.
      return file?.isSecret === true ? undefined : file?.text;
    });
  }

  #rejectProbes(node: YamlNode): void {
    for (const [field] of probeFields) {
      const fieldNode = nodeAt(node, field);
      if (fieldNode === undefined) continue;
      this.notices.push({
        message: `Kubernetes does not allow ${field} here: only containers, and init containers with restartPolicy Always, have probes`,
        position: fieldNode.position,
      });
    }
  }

  #uniqueName(node: YamlNode, prefix: string): string {
    const name = `${prefix} ${textAt(node, "name") ?? "without a name"}`;
    const count = (this.#names.get(name) ?? 0) + 1;
    this.#names.set(name, count);
    return count === 1 ? name : `${name} (${count})`;
  }
}

function readClientSettings(container: YamlNode, pod: PodContext) {
  const { env, hasUnknownEnv } = resolveEnv(container, pod);
  return { env, mayHaveTlsConfig: hasUnknownEnv === true || mentionsTlsConfig(container) };
}

/** Locates a probe's handler for replacement. The new text is valid in both block and flow style. */
function locateHandler(
  field: YamlNode,
  { text }: SourceText,
  positions: SourcePositions,
): Pick<ParsedProbe, "handler"> {
  const entry = handlers.map((name) => findEntry(field, name)).find((found) => found !== undefined);
  if (entry === undefined) return {};
  const [start] = positions.offsetsOf(entry.keyPosition);
  const [, end] = positions.offsetsOf(entry.value.position);
  const original = text.slice(start, end).trimEnd();
  return {
    handler: {
      position: positions.between(start, start + original.length),
      write: (script) => `exec: {command: ["/bin/sh", "-c", ${JSON.stringify(script)}]}`,
    },
  };
}

/** Returns whether a probe's host is localhost, which for the kubelet is the Kubernetes node. */
function targetsLocalhost(field: YamlNode): boolean {
  const host = textAt(field, "tcpSocket", "host") ?? textAt(field, "httpGet", "host") ?? "";
  return /^(localhost|127\.|::1)/.test(host);
}
