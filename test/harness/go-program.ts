import { spawnSync } from "node:child_process";
import { basename, join } from "node:path";
import { fileURLToPath } from "node:url";
import { needs, parts, type SkipOptions, unavailable } from "./required-part.ts";

const source = fileURLToPath(new URL("../interop/go", import.meta.url));

/** A binary built from test/interop/go, and the skip option for tests that need it. */
export interface GoProgram extends SkipOptions {
  readonly program: string;
}

/**
 * Builds a program from test/interop/go into `folder`. Modules come from Go's module cache, or else
 * from the module proxy. If the build fails, the tests are skipped with Go's error message.
 */
export function buildGo(
  name: "peer" | "checks" | "sarif" | "raft" | "autosync",
  folder: string,
): GoProgram {
  return build({
    cwd: source,
    command: ["build", "-buildvcs=false"],
    package: `./${name}`,
    folder,
  });
}

const etcdModule = fileURLToPath(new URL("../parts/etcd-3.6", import.meta.url));

/** Builds etcd's tests/common suite in e2e mode, at the version pinned in test/parts/etcd-3.6. */
export function buildEtcdSuite(folder: string): GoProgram {
  return build({
    cwd: etcdModule,
    command: ["test", "-c", "-tags=e2e"],
    package: `${etcdSuite}/common`,
    folder,
  });
}

/** Returns the source directory of etcd's suite, which loads its certificates from there. */
export function etcdSuiteFolder(): string {
  const list = ["list", "-m", "-f", "{{.Dir}}", etcdSuite];
  const { stdout } = spawnSync(parts.go.program, list, { cwd: etcdModule, encoding: "utf8" });
  return join(stdout.trim(), "common");
}

const etcdSuite = "go.etcd.io/etcd/tests/v3";

interface Build {
  /** The Go module's directory. */
  readonly cwd: string;
  readonly command: readonly string[];
  readonly package: string;
  readonly folder: string;
}

function build({ cwd, command, package: name, folder }: Build): GoProgram {
  const program = join(folder, basename(name));
  const { skip } = needs(parts.go);
  if (skip !== false) return { skip, program };
  const run = (env: Readonly<Record<string, string>>) =>
    spawnSync(parts.go.program, [...command, "-o", program, name], {
      cwd,
      env: { ...process.env, ...env },
      encoding: "utf8",
    });
  if (run({ GOPROXY: "off" }).status === 0) return { skip, program };
  const { status, stderr } = run({});
  if (status === 0) return { skip, program };
  return { ...unavailable(`go ${command[0]} ended with ${status}: ${stderr.trim()}`), program };
}
