import { appDir, type LndEnvironment } from "./lnd-environment.ts";

/** Options of `createFakeEnvironment`. */
export interface FakeEnvironmentOptions {
  readonly programName?: string;
  readonly variables?: LndEnvironment["variables"];
  readonly homeDir?: string;
  readonly hostName?: string;
  /** File contents by path. Default: no files. */
  readonly files?: Readonly<Record<string, string>>;
}

/** Creates an in-memory Linux environment, for tests and for nodes that share a process. */
export function createFakeEnvironment(options: FakeEnvironmentOptions = {}): LndEnvironment {
  const { homeDir = "/home/ann", variables = {}, files = {} } = options;
  return {
    programName: options.programName ?? "lnd",
    variables,
    homeDir,
    hostName: options.hostName ?? "host-1",
    appDir: (name) => appDir(name, "linux", { homeDir, variables }),
    fileExists: (path) => Object.hasOwn(files, path),
    readTextFile(path) {
      const text = Object.hasOwn(files, path) ? files[path] : undefined;
      if (text !== undefined) return text;
      throw Object.assign(new Error(`no file ${path}`), { code: "ENOENT" });
    },
  };
}
