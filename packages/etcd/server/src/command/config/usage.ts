import { version } from "../../common/version.ts";
import { flagDescriptions } from "./flag-descriptions.ts";
import { flagTable } from "./flag-table.ts";

/** Printed after a command line that cannot be parsed. */
export const usage = `Usage:

  leaderlab etcd [flags]
    Start an etcd-compatible server in memory.

  leaderlab etcd --members 3
    Start a cluster of several members, each on its own port.

  leaderlab etcd --version
    Show the etcd version that is simulated.

  leaderlab etcd -h | --help
    Show every flag.

  leaderlab etcd --config-file FILE
    Read all settings from a YAML or JSON file. Other flags and variables are then ignored.
`;

const effects = {
  used: "",
  noEffect: " Accepted, without effect here.",
  refused: " Not simulated: refused.",
} as const;

/** The first flag of each group in etcd's help. */
const groups: ReadonlyMap<string, string> = new Map([
  ["name", "Member"],
  ["initial-advertise-peer-urls", "Clustering"],
  ["cert-file", "Security"],
  ["auth-token", "Auth"],
  ["enable-pprof", "Profiling and Monitoring"],
  ["logger", "Logging"],
  ["experimental-enable-distributed-tracing", "Experimental distributed tracing"],
  ["experimental-initial-corrupt-check", "Experimental feature"],
  ["force-new-cluster", "Unsafe feature"],
  ["members", "Leaderlab's own"],
]);

/**
 * Returns the help text, which lists every flag in etcd's groups with its default and description.
 */
export function helpText(): string {
  const flags = flagTable
    .filter(([name]) => name !== "version" && name !== "config-file")
    .map(([name, kind, value, effect]) => {
      const group = groups.get(name);
      const heading = group === undefined ? "" : `\n${group}:\n`;
      const defaultValue = name === "data-dir" ? "NAME.etcd" : value;
      const description = flagDescriptions[name] ?? `A value of type ${kind}.`;
      return `${heading}  --${name} '${defaultValue}'\n    ${description}${effects[effect]}\n`;
    });
  return flags.join("");
}

/** Returns the output of `etcd --version`. Test harnesses parse its first line. */
export function versionText(): string {
  return [
    `etcd Version: ${version}`,
    "Git SHA: leaderlab",
    `Go Version: none (Node ${process.version})`,
    `Go OS/Arch: ${process.platform}/${process.arch === "x64" ? "amd64" : process.arch}`,
    "",
  ].join("\n");
}
