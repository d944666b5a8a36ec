import type { Edit, Position } from "../finding.ts";
import type { ScriptText } from "../scripts/script-text.ts";
import { readShellArguments } from "../scripts/shell-arguments.ts";
import { kubernetesTimings, type Probe } from "./probe.ts";

/** What runs a probe's script. */
export type ShellProgram = "sh" | "bash" | "dash" | "ash" | "busybox";

/** A probe from a file, with what the rules need. */
export interface ReadProbe {
  readonly probe: Probe;
  /** Its image, if known. */
  readonly image?: string;
  /** The script, and the shell that runs it; undefined for a command without one, and for other handlers. */
  readonly script?: { readonly text: ScriptText; readonly shell: ShellProgram };
  /** The commands that have changed its image, which may have installed programs. */
  readonly installs?: string;
  /** Whether it runs inside a container, whose runtime ends it. */
  readonly isContainer?: boolean;
  /** Whether nothing ends it when it takes long: a script that nothing runs as a probe. */
  readonly hasNoLimit?: boolean;
  /** Whether it is a postStart hook instead of a probe. */
  readonly isHook?: boolean;
  /** Ports on which lnd listens for its own machine only. */
  readonly localPorts?: readonly number[];
  /** Whether it asks the machine instead of the pod. */
  readonly asksMachine?: boolean;
  /** The variables of its container. */
  readonly env?: ReadonlyMap<string, string>;
  /** Flags that lncli needs because lnd has another folder or certificate. */
  readonly lncliFlags?: readonly string[];
  /** Variables of its script that compose replaces by nothing. */
  readonly lostVariables?: readonly LostVariable[];
  /** The positions of its fields, by name: timeoutSeconds, failureThreshold, path … */
  readonly fields: ReadonlyMap<string, Position>;
  /** The position of the probe's handler, and how to write one that runs a script instead. */
  readonly handler?: { readonly position: Position; write(script: string): string };
}

/** A command that waits for an lnd before something else starts. */
export function waiterOf(
  name: string,
  { argv, script }: { readonly argv: readonly string[] } & Pick<ReadProbe, "script">,
  position?: Position,
  more: Partial<ReadProbe> = {},
): ReadProbe {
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
    ...more,
  };
}

/** A variable that is gone before a shell could read it, and how to keep it. */
export interface LostVariable {
  readonly name: string;
  readonly position: Position;
  readonly edit: Edit | undefined;
}

/** The probes of one container or service that runs lnd. */
export interface ReadContainer {
  readonly name: string;
  readonly image?: string;
  readonly env?: ReadonlyMap<string, string>;
  /** `none`: its node elects no leader. */
  readonly standbys?: "none";
  readonly probes: readonly ReadProbe[];
}

/**
 * Why the kubelet does not reach lnd with a probe, whatever lnd's state: it asks its machine, or the pod's address, on
 * which lnd does not listen.
 */
export function missedBy({
  probe: { action },
  localPorts,
  asksMachine,
}: ReadProbe): "machine" | "address" | undefined {
  if (asksMachine === true) return "machine";
  if (action.kind === "exec" || localPorts?.includes(action.port) !== true) return undefined;
  const isLocal = action.kind === "http" && /^(localhost|127\.|::1)/.test(action.host ?? "");
  return isLocal ? undefined : "address";
}

const shellNames: ReadonlySet<string> = new Set(["sh", "bash", "dash", "ash"]);

/** Which argument of a command is a script, and which shell runs it; undefined when no shell is called. */
export function shellOf(
  argv: readonly string[],
): { readonly shell: ShellProgram; readonly index: number } | undefined {
  const names = argv.map((word) => word.slice(word.lastIndexOf("/") + 1));
  const first = names.findIndex((name) => name !== "env" && name !== "busybox" && !/=/.test(name));
  const name = names[first] ?? "";
  const known = shellNames.has(name) ? (name as ShellProgram) : undefined;
  const isBusybox = names.slice(0, first).includes("busybox");
  if (known === undefined) return undefined;
  const call = readShellArguments(argv.slice(first + 1));
  const index = first + 1 + call.index;
  if (!call.isInline || index >= argv.length) return undefined;
  return { shell: isBusybox ? "busybox" : known, index };
}

/** Whether a command, a path or a script is about an lnd. */
export function isAboutLnd(text: string): boolean {
  return /\blncli\b|\/v1\/(?:state|getinfo)\b|\blnd\b|\b10009\b/.test(text);
}
