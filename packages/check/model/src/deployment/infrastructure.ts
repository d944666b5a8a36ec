import type { Position } from "../findings/finding.ts";
import type { LocateFile } from "./file-mount.ts";
import type { ProcessSpec } from "./launch.ts";
import { joinNetworkRules, type NetworkRules } from "./network-policy.ts";
import type { RbacBinding, RbacRole } from "./rbac.ts";

/** A command that the kubelet runs in a container. */
export interface KubeletCommand {
  /** `command`, or the name of a probe or hook, such as `readinessProbe`. */
  readonly field: string;
  readonly argv: readonly string[];
  readonly position: Position;
}

/** A container or hook of a deployment: lnd itself, or something that it may depend on. */
export interface DeployedProgram {
  /** For example `StatefulSet lnd, container unlocker` or `service etcd`. */
  readonly subject: string;
  /** Its workload or compose service. */
  readonly owner: string;
  /** For a hook, the subject of its container. */
  readonly parent?: string;
  /** Its role and name in a pod, such as `init container setup`. Undefined outside Kubernetes. */
  readonly container?: string;
  readonly isJob?: boolean;
  readonly namespace?: string | undefined;
  /**
   * When it runs: before its pod's other containers (`init`), whenever its container starts
   * (`hook`), a single time (`once`), or again after each exit (`restarted`).
   */
  readonly runs: "init" | "hook" | "once" | "restarted";
  readonly image: string;
  /** Its command line and the mounted scripts that it runs, with known variables expanded. */
  readonly text: string;
  readonly env: ReadonlyMap<string, string>;
  readonly envPositions?: ReadonlyMap<string, Position>;
  /** The Secret and key that each of its variables refers to. */
  readonly envKeys?: ReadonlyMap<string, string>;
  readonly commands?: readonly KubeletCommand[];
  readonly serviceAccount?: string;
  readonly isPartial: boolean;
  readonly replicas: number;
  readonly position: Position;
  readonly locate: LocateFile;
  readonly mountPaths: readonly string[];
  /** The variables that refer to a key which their Secret or ConfigMap lacks, each with an explanation. */
  readonly missingKeys?: ReadonlyMap<string, string>;
  readonly labels?: ReadonlyMap<string, string>;
  readonly namedPorts?: ReadonlyMap<string, number>;
  readonly names?: readonly string[];
  /** The networks of a compose service. Undefined if it can also resolve names outside its project. */
  readonly networks?: readonly string[] | undefined;
  /** `host`, or the compose service whose loopback interface it shares. */
  readonly sharedNetwork?: string | undefined;
}

/** A Kubernetes Service, as a name that lnd can dial. */
export interface NamedService {
  readonly name: string;
  readonly namespace?: string | undefined;
  readonly selector: ReadonlyMap<string, string>;
  readonly isHeadless: boolean;
  readonly ports: ReadonlyMap<number, string>;
  /** If it selects a database's read-only replicas, the name of the primary's Service. */
  readonly primaryService?: string;
  /** If it leads to a Postgres whose asynchronous replicas can be promoted, where they are declared. */
  readonly asyncReplicasAt?: Position | undefined;
}

/** A Secret that the files define, or that a controller such as cert-manager creates from them. */
export interface DeclaredSecret {
  readonly name: string;
  readonly keys: readonly string[];
  readonly dnsNames?: readonly string[];
}

/** A reference to a Service from another object, such as an Ingress. */
export interface ServiceReference {
  /** The object, such as `TLSRoute api`. */
  readonly subject: string;
  readonly name: string;
  readonly namespace: string | undefined;
  readonly port: string | undefined;
  /** Whether the object is known to send clients to any of the Service's endpoints. */
  readonly isRoute: boolean;
  readonly position: Position;
}

/** The containers, Services, Secrets and NetworkPolicies of a deployment, which lnd's options may refer to. */
export interface Infrastructure {
  readonly programs: readonly DeployedProgram[];
  readonly services: readonly NamedService[];
  readonly secrets: readonly DeclaredSecret[];
  readonly usedSecrets: readonly string[];
  /** Undefined outside Kubernetes. */
  readonly network?: NetworkRules;
  readonly references?: readonly ServiceReference[];
  readonly roles?: readonly RbacRole[];
  readonly bindings?: readonly RbacBinding[];
}

/** Merges the infrastructure of several files. */
export function joinInfrastructure(all: readonly Infrastructure[]): Infrastructure {
  return {
    programs: all.flatMap(({ programs }) => programs),
    services: all.flatMap(({ services }) => services),
    secrets: all.flatMap(({ secrets }) => secrets),
    usedSecrets: all.flatMap(({ usedSecrets }) => usedSecrets),
    network: joinNetworkRules(all.flatMap(({ network }) => network ?? [])),
    references: all.flatMap(({ references }) => references ?? []),
    roles: all.flatMap(({ roles }) => roles ?? []),
    bindings: all.flatMap(({ bindings }) => bindings ?? []),
  };
}

/** Matches the assignment of an absolute path, such as `DIR="/data"`. */
const pathAssignment = /\b(\w+)=["']?(\/[\w./-]+)["']?(?=[\s;])/g;
/** Matches `${NAME}`, `${NAME:-fallback}` and `$NAME`. */
const variableReference = /\$(?:\{(\w+)(?::?-([^{}]*))?\}|(\w+))/g;

/**
 * Joins a container's command and the scripts that it runs, drops comments, and expands known
 * variables. `isPartial` is true if one of the scripts is not in the checked files.
 */
export function readProgramText({
  argv,
  env,
  readFile,
}: Pick<ProcessSpec, "argv" | "env" | "readFile">): Pick<DeployedProgram, "text" | "isPartial"> {
  const command = argv.join(" ");
  const isScript = (path: string) =>
    path.endsWith(".sh") || readFile(path)?.text.text.startsWith("#!") === true;
  const paths = [...new Set(command.match(/(?:\/[\w.-]+)+/g))].filter(isScript);
  const scripts = paths.map((path) => readFile(path)?.text.text);
  const text = [command, ...scripts].join("\n").replace(/^[ \t]*#.*$/gm, "");
  const values = new Map(env);
  for (const [, name = "", value = ""] of text.matchAll(pathAssignment)) values.set(name, value);
  return {
    text: text.replace(
      variableReference,
      (whole, braced, fallback, plain) => values.get(braced ?? plain) ?? fallback ?? whole,
    ),
    isPartial: scripts.includes(undefined),
  };
}
