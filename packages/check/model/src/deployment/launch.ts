import { type ScriptText, scriptFromFile, unixLines } from "../files/script-text.ts";
import { SourcePositions } from "../files/source-positions.ts";
import type { SourceText } from "../files/source-text.ts";
import type { Edit, Notice, Position } from "../findings/finding.ts";
import type { ConfEntry } from "./lnd-settings.ts";

/** A file that a process can read, and whose content is in the checked files. */
export interface MountedFile {
  readonly text: ScriptText;
  /** Whether it is the data of a Secret, which no report may quote. */
  readonly isSecret?: boolean;
}

/** A folder or file that is mounted into a container. */
export interface Volume {
  readonly path: string;
  /** Identifies the mounted folder among the containers of a pod, as `NAME` or `NAME/SUBPATH`. */
  readonly id?: string;
  /** The expanded `subPathExpr`, which can differ between pods. */
  readonly podPath?: string | undefined;
  /** A notice that its source, such as a ConfigMap, is not in the checked files. */
  readonly missing?: Notice;
  /** Whether it outlives the container, and so may hold files that were put there by hand. */
  readonly isPersistent?: boolean;
}

/** A process as its platform starts it. */
export interface ProcessSpec {
  readonly argv: readonly string[];
  readonly env: ReadonlyMap<string, string>;
  /** Whether it gets further variables from a source that is not in the checked files. */
  readonly hasUnknownEnv?: boolean;
  /** Whether its image, or the shell that deploys it, may supply variables too. */
  readonly mayInheritEnv?: boolean;
  readonly volumes: readonly Volume[];
  readonly paths: readonly string[];
  readFile(path: string): MountedFile | undefined;
}

/** The processes that start and stop one node. */
export interface NodeProcesses {
  /** Init containers, which may write lnd's configuration into a shared volume. */
  readonly init?: readonly ProcessSpec[];
  readonly main: ProcessSpec;
}

/** A platform setting that runs an init process as the container's PID 1, to reap orphans. */
export interface ContainerInit {
  readonly isEnabled: boolean;
  /** How advice refers to the setting, such as "`init: true` in the service". */
  readonly setting: string;
  /** Edits that enable the setting. Undefined if it would expose lnd's process to a sidecar. */
  readonly edits: readonly Edit[] | undefined;
}

/** A command that a platform runs before it sends SIGTERM. */
export interface StopHook {
  readonly argv: readonly string[];
  readonly position: Position;
}

/** How a platform starts lnd. `resolveNode` derives the effective configuration from it. */
export interface LndLaunch {
  readonly position: Position;
  readonly image?: string | undefined;
  readonly dockerfile?: string | undefined;
  /** Whether something that is not in the files, such as an image's own entrypoint, may add options. */
  readonly isPartial: boolean;
  /** Whether the files suggest a standalone node. Used only if its options are inconclusive. */
  readonly looksStandalone?: boolean;
  /** Whether the files suggest leader election. Used only if its options are inconclusive. */
  readonly looksClustered?: boolean;
  /** The configured hostname as a `cluster.id` entry, since that option defaults to it. */
  readonly hostname?: ConfEntry | undefined;
  /** The namespace in which host names such as `etcd` are resolved. */
  readonly scope?: string | undefined;
  /** The arguments as they are written in the file, since they may be scripts that write lnd.conf. */
  readonly scripts?: readonly ScriptText[];
  readonly preStop?: StopHook | undefined;
  /** The `ExecStop` commands of its systemd unit. */
  readonly execStop?: readonly StopHook[];
  readonly init?: ContainerInit | undefined;
  /** Settings that are not simulated and that affect how nodes start, stop or get traffic. */
  readonly unmodelled?: readonly Notice[];
  processes(ordinal: number): NodeProcesses;
}

/** Returns the placeholder `${?name}`, for an unread value that all replicas share. */
export const unknownValue = (name: string) => `\${?${name}}`;

/** Returns the placeholder `${!program}`, for the output of a program that the virtual shell lacks. */
export const unknownOutput = (program: string) => `\${!${program}}`;

/** Returns whether a text is nothing but one of the placeholders above. */
export const isUnknownText = (text: string) => /^\$\{[?!][^}]*\}\s*$/.test(text);

/** Returns whether a line of a text starts with one of the placeholders above. */
export const hasUnknownLine = (text: string) => /^\s*\$\{[?!]/m.test(text);

/** Returns whether a text starts with an `unknownValue`, as the content of an unread file does. */
export const startsWithUnknownValue = (text: string) => text.startsWith("${?");

/** Returns whether a text contains an `unknownOutput`. */
export const hasUnknownOutput = (text: string) => text.includes("${!");

/** Returns the path in `${!/path}`, which stands for a file that a script read and nothing supplies. */
export const findMissingFile = (text: string) => /\$\{!(\/[^}]*)\}/.exec(text)?.[1];

/** Matches `$A`, `${A}`, `{{a}}`, `<a>`, `%A%`, `__A__`, `@A@` and systemd's `%H`. */
const placeholder = /\$[\w{(]|\{[{%\w]|<[\w -]+>|%[\w.]+%|__\w+__|@[\w-]+@|%[Hlim](?![a-zA-Z\d])/;

/** Returns whether a text has a part that is filled in later. */
export const hasPlaceholder = (text: string) => placeholder.test(text);

/** Returns the innermost volume that contains a path. */
export function findVolume<T extends Pick<Volume, "path">>(
  volumes: readonly T[],
  path: string,
): T | undefined {
  return volumes
    .filter((volume) => path === volume.path || path.startsWith(`${volume.path}/`))
    .toSorted((a, b) => b.path.length - a.path.length)[0];
}

/** Wraps a project file as a mounted file whose positions point into the original. */
export function toMountedFile(source: SourceText): MountedFile {
  return { text: scriptFromFile(source, new SourcePositions(source), unixLines()) };
}

/** Returns the default path of lnd.conf for a process. */
export function defaultConfPath(env: ReadonlyMap<string, string>): string {
  return `${env.get("HOME") ?? "/root"}/.lnd/lnd.conf`;
}
