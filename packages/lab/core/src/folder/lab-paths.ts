import { join, resolve } from "node:path";
import { LabError, OptionError } from "../messages/lab-error.ts";

/** The files of a lab folder, as absolute paths. */
export interface LabPaths {
  readonly dir: string;
  readonly env: string;
  readonly info: string;
  readonly gitignore: string;
  /** Holds one lnd directory per node and peer. */
  readonly nodes: string;
  /** Holds one log file per node and peer. */
  readonly logs: string;
  readonly state: string;
  /** Marks the folder as a lab. Its lock marks the lab as running. */
  readonly manifest: string;
  readonly database: string;
  /** The file that records why the last run failed. */
  readonly exitReason: string;
}

/** Returns the paths in the lab folder `dir`, which may be relative and need not exist. */
export function getLabPaths(dir: string): LabPaths {
  const root = resolve(dir);
  return {
    dir: root,
    env: join(root, ".env"),
    info: join(root, "lab.json"),
    gitignore: join(root, ".gitignore"),
    nodes: join(root, "nodes"),
    logs: join(root, "logs"),
    state: join(root, "state"),
    manifest: join(root, "state", "leaderlab.json"),
    database: join(root, "state", "lab.db"),
    exitReason: join(root, "state", "exit-reason"),
  };
}

/** A lab folder that cannot be used. The message says what to do. */
export class LabFolderError extends LabError {
  override readonly name = "LabFolderError";
}

/** Another process owns the lab folder. */
export class LabInUseError extends LabFolderError {}

/** Parses the option `dir`. */
export function readLabDir(text: string): string {
  // `.env` could not hold a path with a line break.
  if (text !== "" && !/\p{Cc}/u.test(resolve(text))) return text;
  throw new OptionError(
    (spell) =>
      `${spell("dir")} takes a folder, such as .lab, without control characters in its path`,
  );
}
