import type { ScriptText } from "../files/script-text.ts";
import { readShellArguments } from "../files/shell-arguments.ts";
import type { Edit, Position } from "../findings/finding.ts";
import { baseName } from "./file-mount.ts";
import type { ListeningPorts } from "./listening-ports.ts";
import { kubernetesTimings, type Probe } from "./probe.ts";

/** The shell that runs a probe's script. */
export type ShellProgram = "sh" | "bash" | "dash" | "ash" | "busybox";

/** A probe as parsed from a file, with the context that the rules need. */
export interface ParsedProbe {
  readonly probe: Probe;
  /** The subject of its container. It is added when the probe is run. */
  readonly parent?: string;
  readonly image?: string;
  /** The script and the shell that runs it. Undefined if the probe does not use a shell. */
  readonly script?: { readonly text: ScriptText; readonly shell: ShellProgram };
  readonly runInstructions?: string;
  /** Paths that may contain programs which the image lacks, such as mounts. Undefined if unknown. */
  readonly extraPaths?: readonly string[];
  /** Whether the kubelet runs it, in a container of a pod. */
  readonly isContainer?: boolean;
  /** Whether it is a standalone script whose role was inferred. Such a script has no timeout. */
  readonly isRoleGuessed?: boolean;
  /**
   * Whether to judge the `whole` script or only the loops in which it `waits` for lnd. Default:
   * `waits` for a waiter that has such loops, otherwise `whole`.
   */
  readonly scope?: "whole" | "waits";
  readonly isHook?: boolean;
  readonly loopbackPorts?: readonly number[];
  /** The ports that lnd and the programs beside it listen on, if they are known. */
  readonly listening?: ListeningPorts | undefined;
  /** The ports that the other containers of lnd's pod declare. */
  readonly sidecarPorts?: readonly number[];
  /** Whether its host is localhost, which for the kubelet is the Kubernetes node and not the pod. */
  readonly targetsKubernetesNode?: boolean;
  readonly env?: ReadonlyMap<string, string>;
  /** Whether a variable or mount may configure TLS for its clients, as a CA file or `.curlrc` does. */
  readonly mayHaveTlsConfig?: boolean;
  /** Unescaped variables in its script, which compose replaces with empty strings. */
  readonly unescapedVariables?: readonly UnescapedVariable[];
  readonly fields: ReadonlyMap<string, Position>;
  /** The position of the probe's handler, and a function that renders an exec handler to replace it. */
  readonly handler?: { readonly position: Position; write(script: string): string };
}

/** Creates the probe for a command that waits for lnd before something else starts. */
export function createWaiter(
  name: string,
  { argv, script }: { readonly argv: readonly string[] } & Pick<ParsedProbe, "script">,
  position?: Position,
  overrides: Partial<ParsedProbe> = {},
): ParsedProbe {
  const action = { kind: "exec", command: argv } as const;
  return {
    probe: {
      name,
      role: "waiter",
      action,
      timings: kubernetesTimings,
      ...(position && { position }),
    },
    ...(script !== undefined && { script }),
    fields: new Map(),
    ...overrides,
  };
}

/** A shell variable that Compose replaces before the shell sees it, with the edit that escapes it. */
export interface UnescapedVariable {
  readonly name: string;
  readonly position: Position;
  readonly edit: Edit | undefined;
}

/** The probes of one container or service that runs lnd. */
export interface ParsedContainer {
  readonly name: string;
  readonly owner?: string;
  readonly image?: string;
  readonly env?: ReadonlyMap<string, string>;
  /** `none` means that its node does not use leader election. */
  readonly standbys?: "none";
  readonly probes: readonly ParsedProbe[];
}

/**
 * Returns why a probe can never reach lnd: `machine` if it targets the Kubernetes node, or
 * `address` if it targets the pod's IP address while lnd listens on loopback only.
 */
export function explainUnreachable({
  probe: { action },
  loopbackPorts,
  targetsKubernetesNode,
}: ParsedProbe): "machine" | "address" | undefined {
  if (targetsKubernetesNode === true) return "machine";
  if (action.kind === "exec" || loopbackPorts?.includes(action.port) !== true) return undefined;
  const isLocal = action.kind === "http" && /^(localhost|127\.|::1)/.test(action.host ?? "");
  return isLocal ? undefined : "address";
}

const shellNames: ReadonlySet<string> = new Set(["sh", "bash", "dash", "ash"]);

/** Finds the shell and the index of the script in a command such as `env A=1 sh -c SCRIPT`. */
export function findShellCall(
  argv: readonly string[],
): { readonly shell: ShellProgram; readonly index: number } | undefined {
  const names = argv.map(baseName);
  const programIndex = names.findIndex(
    (name) => name !== "env" && name !== "busybox" && !/=/.test(name),
  );
  const name = names[programIndex] ?? "";
  const shellName = shellNames.has(name) ? (name as ShellProgram) : undefined;
  const isBusybox = names.slice(0, programIndex).includes("busybox");
  if (shellName === undefined) return undefined;
  const call = readShellArguments(argv.slice(programIndex + 1));
  const index = programIndex + 1 + call.index;
  if (!call.isInline || index >= argv.length) return undefined;
  return { shell: isBusybox ? "busybox" : shellName, index };
}

/** Matches a call of a database or Bitcoin client, whose user or database is often named after lnd. */
const otherClientCall = /\b(?:pg_isready|psql|etcdctl|bitcoin-cli)\b[^;&|\n$`]*/g;
const lndNames = /\b(?:lncli|lnd)\b/;
const lndAddresses = /\/v1\/(?:state|getinfo)\b|\b10009\b/;

/**
 * Returns whether a command, path or script refers to lnd. With `byNameOnly`, lnd's port and REST paths
 * do not count, since another program may use the same ones.
 */
export function isAboutLnd(text: string, { byNameOnly = false } = {}): boolean {
  const withoutOtherClients = text.replace(otherClientCall, "");
  return (
    lndNames.test(withoutOtherClients) || (!byNameOnly && lndAddresses.test(withoutOtherClients))
  );
}
