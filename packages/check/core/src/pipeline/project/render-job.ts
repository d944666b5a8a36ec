import type { SourceText } from "@leaderlab/check-model";
import type { Argv } from "./run-tool.ts";

/** A Helm chart, kustomization or Compose project, and how to render it with its own tool. */
export interface RenderJob {
  readonly target: string;
  readonly env?: NodeJS.ProcessEnv;
  readonly inputs: readonly SourceText[];
  /** The inputs that are checked one by one if the tool cannot run. */
  readonly fallback: readonly SourceText[];
  /** Whether the reports on the fallback files already say that the tool is needed. */
  readonly isFallbackExplained?: boolean;
  /** Alternative commands. The first one whose program is installed is used. */
  readonly commands: readonly [Argv, ...Argv[]];
  adapt?(text: string): string;
  /** Set if rendering would download something. The user is then asked to run the tool themselves. */
  readonly remoteReason?: string | undefined;
  /** Set if the tool could read outside the checked folder, for example through a symbolic link. */
  readonly safetyError: string | undefined;
}

/** The projects of one format that have to be rendered. */
export interface RenderPlan {
  readonly jobs: readonly RenderJob[];
  /** The files that belong to projects of this format, and must not be checked individually. */
  readonly handledFiles: readonly SourceText[];
}

/** Values for Helm charts, as helm's own flags take them. */
export interface HelmOptions {
  /** Paths of values files, as for `helm --values`. */
  readonly values?: readonly string[] | undefined;
  /** `NAME=VALUE` pairs, as for `helm --set`. */
  readonly set?: readonly string[] | undefined;
}

/** Prefixes a bare relative path with `./`, so that a tool cannot mistake it for a flag, URL or remote chart. */
export const toLocalPath = (path: string) =>
  /^(?:\.{1,2}(?:\/|$)|\/|[A-Za-z]:)/.test(path) ? path : `./${path}`;
