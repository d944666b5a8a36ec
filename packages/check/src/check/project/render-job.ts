import type { SourceText } from "../../model/files/source-text.ts";
import type { Argv } from "./run-tool.ts";

/** A chart, kustomization or compose project that its own tool has to load. */
export interface RenderJob {
  /** The path that names it in reports. */
  readonly target: string;
  /** Extra environment variables for the tool. */
  readonly env?: NodeJS.ProcessEnv;
  /** The files that it is made of. Its output replaces them. */
  readonly inputs: readonly SourceText[];
  /** The inputs that are checked one by one if the tool cannot run. */
  readonly fallback: readonly SourceText[];
  /** Whether the fallback's own reports already say which tool they need. */
  readonly isFallbackExplained?: boolean;
  /** The commands that can load it. The first one whose program is installed is used. */
  readonly commands: readonly [Argv, ...Argv[]];
  /** Adapts the tool's output before it is read. */
  adapt?(text: string): string;
  /** Why it must not be loaded here, such as a reference to a remote file. */
  readonly obstacle?: string | undefined;
  /** Names a symbolic link through which its tool would read outside of the checked folder. */
  readonly refusal: string | undefined;
}

/** The jobs of one format, and the files that they and their unrelated counterparts account for. */
export interface RenderPlan {
  readonly jobs: readonly RenderJob[];
  readonly consumed: readonly SourceText[];
}

/** Values for Helm charts, as helm's own flags take them. */
export interface HelmOptions {
  /** Paths of values files, as for `helm --values`. */
  readonly values?: readonly string[] | undefined;
  /** `NAME=VALUE` pairs, as for `helm --set`. */
  readonly set?: readonly string[] | undefined;
}

/** Keeps a tool from reading a path as a flag, a URL or the name of a remote chart. */
export const toLocalPath = (path: string) =>
  /^(?:\.{1,2}(?:\/|$)|\/|[A-Za-z]:)/.test(path) ? path : `./${path}`;
