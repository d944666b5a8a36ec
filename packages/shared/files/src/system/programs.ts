import { accessSync, constants, existsSync, statSync } from "node:fs";
import { delimiter, isAbsolute, resolve } from "node:path";
import { isWindows, wslAdvice } from "./platform.ts";

/**
 * Returns the absolute path of a program, or undefined if it is not installed. `searchPath` is a list
 * of folders, or the value of a PATH variable.
 */
export function findProgram(
  name: string,
  searchPath: string | readonly string[],
): string | undefined {
  const folders = typeof searchPath === "string" ? searchPath.split(delimiter) : searchPath;
  const fileName = isWindows() ? `${name}.exe` : name;
  return folders
    .filter((folder) => folder !== "")
    .map((folder) => resolve(folder, fileName))
    .find(isExecutable);
}

function isExecutable(path: string): boolean {
  try {
    accessSync(path, constants.X_OK);
    return statSync(path).isFile();
  } catch {
    return false;
  }
}

/** The variables that programs need to find their own files. None of them holds a secret. */
const inheritedVariables = [
  "HOME",
  "USERPROFILE",
  "SYSTEMROOT",
  "ProgramFiles",
  "ProgramData",
  "TMPDIR",
  "DOCKER_CONFIG",
];

/**
 * Returns the environment for a program that reads an untrusted file, which could name any variable
 * and have its value printed. The PATH has no relative entries such as `.`, which would find programs
 * beside that file, and ends with `extraFolders`.
 */
export function createMinimalEnv(
  extraFolders: readonly string[] = [],
): NodeJS.ProcessEnv & { readonly PATH: string } {
  const folders = (process.env["PATH"] ?? "").split(delimiter).filter((item) => isAbsolute(item));
  return {
    ...Object.fromEntries(inheritedVariables.map((name) => [name, process.env[name]])),
    PATH: [...folders, ...extraFolders].join(delimiter),
  };
}

interface PackageManager {
  readonly command: string;
  /** The packages that are not named after their program. Null means that there is none. */
  readonly packages: Readonly<Record<string, string | null>>;
}

const homebrew: PackageManager = {
  command: "brew install",
  packages: { busybox: null, dash: "dash-shell", nc: "netcat", ncat: "nmap", xxd: "vim" },
};

/** The package managers of Linux distributions, by the path of their program. */
const linuxManagers: Readonly<Record<string, PackageManager>> = {
  "/usr/bin/apt-get": { command: "apt-get install", packages: { nc: "netcat-openbsd" } },
  "/usr/bin/dnf": { command: "dnf install", packages: { nc: "nmap-ncat", ncat: "nmap-ncat" } },
  "/usr/bin/zypper": { command: "zypper install", packages: { nc: "netcat-openbsd" } },
  "/usr/bin/pacman": {
    command: "pacman -S",
    packages: {
      nc: "openbsd-netcat",
      ncat: "nmap",
      python3: "python",
      telnet: "inetutils",
      xxd: "vim",
    },
  },
  "/sbin/apk": {
    command: "apk add",
    packages: { nc: "netcat-openbsd", ncat: "nmap-ncat", telnet: "inetutils-telnet" },
  },
};

/** Programs that are looked up under another name. */
const aliases: Readonly<Record<string, string>> = { netcat: "nc", timeout: "coreutils" };

/** Says how to get a POSIX program on this system, such as `brew install jq`. */
export function getInstallHint(program: string): string {
  if (isWindows()) return wslAdvice;
  if (program === "envoy") return "download it from https://github.com/envoyproxy/envoy/releases";
  // Few Linux distributions have Traefik.
  if (program === "traefik" && process.platform !== "darwin")
    return "micromamba install -c conda-forge traefik";
  const manager =
    process.platform === "darwin"
      ? homebrew
      : Object.entries(linuxManagers).find(([path]) => existsSync(path))?.[1];
  if (manager === undefined) return `install ${program} with your package manager`;
  const name = aliases[program] ?? program;
  const packageName = manager.packages[name];
  if (packageName === null) return `${program} is not available for this system; use Linux`;
  return `${manager.command} ${packageName ?? name}`;
}
