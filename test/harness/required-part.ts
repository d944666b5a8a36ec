import { accessSync, constants, existsSync, readdirSync } from "node:fs";
import { createRequire } from "node:module";
import { delimiter, isAbsolute, join } from "node:path";
import { fileURLToPath } from "node:url";

/** A program that some tests need and that npm does not bring. */
export interface Part {
  /** A name to be found on the PATH, or an absolute path. */
  readonly program: string;
  /** The command that installs it. */
  readonly install: string;
}

/** Debian keeps the server out of the PATH, in a folder for each version. */
function postgresProgram(): string {
  const folder = "/usr/lib/postgresql";
  const versions = existsSync(folder) ? readdirSync(folder) : [];
  const newest = versions.toSorted((a, b) => Number(b) - Number(a))[0];
  return newest === undefined ? "postgres" : join(folder, newest, "bin", "postgres");
}

/** A server that Debian puts where only root looks. */
function debianServer(name: string): string {
  const program = join("/usr/sbin", name);
  return existsSync(program) ? program : name;
}

/** Where `.ci/run` installs packages of Python. */
const pythonFolder = new URL("../../.cache/python/", import.meta.url);

/** A Node of some version, as `.ci/run` installs it. */
function nodeOf(version: string): Part {
  const [major] = version.split(".");
  const folder = fileURLToPath(new URL(`../../.cache/nodes/${major}`, import.meta.url));
  return {
    program: join(folder, "node_modules", "node", "bin", "node"),
    install: `npm install --prefix .cache/nodes/${major} node@${version}`,
  };
}

/** Packages for the examples of the documentation, which are no part of the workspace. */
const installedBeside = new URL("../../.cache/test-runners/node_modules/", import.meta.url);

/** Loads a published client of lnd. */
export const requireClient = createRequire(installedBeside);

/**
 * A runner of tests for which the documentation has examples; installed separately, as it is no part of the workspace.
 */
function testRunner(name: string): Part {
  return {
    program: fileURLToPath(new URL(`.bin/${name}`, installedBeside)),
    install: "scripts/install-beside.sh test-runners",
  };
}

/** The programs that tests may need. Those in the environment's variables name other versions of them. */
export const parts = {
  /** A real etcd: the one that the tests run against, else a 3.6 if there is one, else the one on the PATH. */
  etcd: {
    program: process.env["LEADERLAB_TEST_ETCD"] ?? process.env["LEADERLAB_ETCD36"] ?? "etcd",
    install: "apt-get install etcd-server",
  },
  etcdctl: {
    program: process.env["LEADERLAB_ETCDCTL"] ?? "etcdctl",
    install: "apt-get install etcd-client",
  },
  /** etcdctl's other half since 3.5: it works on files. */
  etcdutl: {
    program: process.env["LEADERLAB_ETCDUTL"] ?? "etcdutl",
    install: "build it from test/parts/etcd-3.6, as .ci/run does, and name it by LEADERLAB_ETCDUTL",
  },
  curl: { program: "curl", install: "apt-get install curl" },
  nc: { program: "nc", install: "apt-get install netcat-openbsd" },
  jq: { program: "jq", install: "apt-get install jq" },
  dash: { program: "dash", install: "apt-get install dash" },
  fish: { program: "fish", install: "apt-get install fish" },
  bash: { program: "bash", install: "apt-get install bash" },
  busybox: { program: "busybox", install: "apt-get install busybox" },
  haproxy: { program: debianServer("haproxy"), install: "apt-get install haproxy" },
  nginx: { program: debianServer("nginx"), install: "apt-get install nginx" },
  caddy: { program: "caddy", install: "apt-get install caddy" },
  postgres: { program: postgresProgram(), install: "apt-get install postgresql" },
  chromium: { program: "chromium", install: "apt-get install chromium" },
  /** Any Python 3, without packages. */
  anyPython: { program: "python3", install: "apt-get install python3" },
  /** With the packages of test/interop/python. */
  python: {
    program: fileURLToPath(new URL("bin/python", pythonFolder)),
    install:
      "python3 -m venv .cache/python && .cache/python/bin/pip install -r test/interop/python/requirements.txt",
  },
  /** From the same packages of Python. */
  hadolint: {
    program: fileURLToPath(new URL("bin/hadolint", pythonFolder)),
    install: ".cache/python/bin/pip install -r test/interop/python/requirements.txt",
  },
  node20: nodeOf("20.19.0"),
  node22: nodeOf("22.23.3"),
  node24: nodeOf("24.21.0"),
  node26: nodeOf("26.10.0"),
  /** With are-the-types-wrong beside it. */
  publint: {
    program: fileURLToPath(
      new URL("../../.cache/package-checks/node_modules/.bin/publint", import.meta.url),
    ),
    install: "scripts/install-beside.sh package-checks",
  },
  /** Java that finds jetcd. */
  jetcd: {
    program: fileURLToPath(new URL("../../.cache/java/java-with-jetcd", import.meta.url)),
    install: "apt-get install maven default-jdk-headless && scripts/install-jetcd.sh",
  },
  vitest: testRunner("vitest"),
  jest: testRunner("jest"),
  /** Published clients of lnd: `requireClient` loads them. */
  lndClients: {
    program: fileURLToPath(new URL("ln-service", installedBeside)),
    install: "scripts/install-beside.sh test-runners",
  },
  go: { program: "go", install: "apt-get install golang-go (1.21 or newer), or https://go.dev/dl" },
} as const satisfies Readonly<Record<string, Part>>;

/** Options for a test: a reason to skip it, or none. */
export interface SkipOptions {
  readonly skip: string | false;
}

/** Options for a test that needs parts: where one is missing, the test's report names the command that installs it. */
export function needs(...required: readonly Part[]): SkipOptions {
  const missing = required.find((part) => !isInstalled(part));
  return missing === undefined
    ? { skip: false }
    : unavailable(`${missing.program} is not installed: ${missing.install}`);
}

/**
 * Options for a test that cannot be run because a part is missing: it is skipped, and its report says why. With
 * LEADERLAB_REQUIRE_PARTS=1 this throws instead, so that the file fails.
 */
export function unavailable(reason: string): SkipOptions {
  if (process.env["LEADERLAB_REQUIRE_PARTS"] === "1") throw new Error(reason);
  return { skip: reason };
}

function isInstalled({ program }: Part): boolean {
  const folders = (process.env["PATH"] ?? "").split(delimiter);
  const places = isAbsolute(program) ? [program] : folders.map((folder) => join(folder, program));
  return places.some((place) => {
    try {
      accessSync(place, constants.X_OK);
      return true;
    } catch {
      return false;
    }
  });
}
