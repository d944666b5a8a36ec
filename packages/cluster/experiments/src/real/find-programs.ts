import { existsSync, readdirSync, realpathSync } from "node:fs";
import { delimiter, dirname, join, resolve } from "node:path";
import { findProgram, requirePosix } from "@leaderlab/files/system";
import { realVariable } from "@leaderlab/lnd-node/release";
import type { Environment, Launcher } from "@leaderlab/real-lnd/programs";
import { lndVersionPattern, RealRunError } from "@leaderlab/real-lnd/programs";
import type { Scenario } from "../scenarios/scenario.ts";

/** A program and its first arguments. */
export type Command = readonly string[];

/** The commands that start the real programs. By default, each is looked up on PATH, and lnd first in $LEADERLAB_REAL. */
export interface ProgramCommands {
  readonly lnd?: Command | undefined;
  readonly etcd?: Command | undefined;
  /** The `postgres` server, or its folder. `initdb` and `psql` are expected next to it. */
  readonly postgres?: Command | undefined;
}

/** The commands of the programs that a scenario needs, with absolute paths. */
export interface FoundPrograms {
  readonly lnd: Command;
  readonly etcd: Command;
  readonly postgres?: PostgresPrograms;
}

export interface PostgresPrograms {
  readonly server: Command;
  readonly initdb: string;
  /** Undefined unless the scenario locks a table. */
  readonly psql: string | undefined;
}

/** The versions that the programs report, such as `0.19.3-beta`. */
export interface ProgramVersions {
  readonly lnd: string;
  readonly etcd: string;
  readonly postgres?: string;
}

/** Debian, Red Hat and Homebrew install Postgres in folders that are not on PATH. */
const postgresHomes = [
  { parent: "/usr/lib/postgresql", pattern: /^\d+$/ },
  { parent: "/usr", pattern: /^pgsql-\d+$/ },
  { parent: "/opt/homebrew/opt", pattern: /^postgresql@\d+$/ },
  { parent: "/usr/local/opt", pattern: /^postgresql@\d+$/ },
];

/** Finds the programs that a scenario needs. Throws a RealRunError if one is missing. */
export function findPrograms(
  scenario: Scenario,
  commands: ProgramCommands,
  env: Environment,
): FoundPrograms {
  requirePosix("--real");
  const folders = (env["PATH"] ?? "").split(delimiter).filter(Boolean);
  const real = env[realVariable];
  const lnd = findCommand("lnd", commands.lnd, real ? [resolve(real), ...folders] : folders);
  const etcd = findCommand("etcd", commands.etcd, folders);
  if (scenario.database !== "postgres") return { lnd, etcd };
  const server = findCommand("postgres", commands.postgres, [...folders, ...listPostgresFolders()]);
  const findTool = (name: string) => {
    const [path = ""] = server;
    const found = findProgram(name, [dirname(realpathSync(path)), dirname(path), ...folders]);
    if (found !== undefined) return found;
    throw new RealRunError(`${name} is neither next to ${path} nor on PATH. Install it.`);
  };
  const locksTable = scenario.steps.some(({ inject }) => inject?.kind === "tableLock");
  const psql = locksTable ? findTool("psql") : undefined;
  return { lnd, etcd, postgres: { server, initdb: findTool("initdb"), psql } };
}

function findCommand(name: string, command: Command | undefined, folders: Command): Command {
  const [program = name, ...args] = command ?? [];
  const advice = `Install it, or pass its path with --${name}.`;
  if (!program.includes("/")) {
    const path = findProgram(program, folders);
    if (path === undefined) throw new RealRunError(`${program} is not on PATH. ${advice}`);
    return [path, ...args];
  }
  if (!existsSync(program))
    throw new RealRunError(`${program} does not exist. Correct the path in --${name}.`);
  return [findProgram(name, [program]) ?? resolve(program), ...args];
}

/** Lists the newest version first. */
function listPostgresFolders(): readonly string[] {
  return postgresHomes.flatMap(({ parent, pattern }) =>
    (existsSync(parent) ? readdirSync(parent) : [])
      .filter((name) => pattern.test(name))
      .sort((a, b) => b.localeCompare(a, "en", { numeric: true }))
      .map((name) => join(parent, name, "bin")),
  );
}

/** Asks each program for its version. Rejects with a RealRunError if it is some other program. */
export async function readVersions(
  { lnd, etcd, postgres }: FoundPrograms,
  launcher: Launcher,
): Promise<ProgramVersions> {
  const read = async (name: string, command: Command, pattern: RegExp) => {
    const lines = await launcher.run({ command: [...command, "--version"] });
    const version = pattern.exec(lines.join("\n"))?.[1];
    if (version !== undefined) return version;
    throw new RealRunError(
      `\`${command.join(" ")} --version\` does not print a version of ${name}. Pass the right program with --${name}.`,
    );
  };
  return {
    lnd: await read("lnd", lnd, lndVersionPattern),
    etcd: await read("etcd", etcd, /^etcd Version: (\S+)/m),
    ...(postgres && { postgres: await read("postgres", postgres.server, /\(PostgreSQL\) (\S+)/) }),
  };
}
