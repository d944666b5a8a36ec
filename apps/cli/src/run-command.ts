import type { Command } from "./command-line/command-line.ts";
import type { LabVerbName } from "./lab/lab-verbs.ts";
import { version } from "./process/version.ts";
import type { Ending, Terminal } from "./terminal/terminal.ts";
import { visibleTerminal } from "./terminal/visible-terminal.ts";
import { describeUnexpected } from "./unexpected-error.ts";

/** A command, loaded on use: a probe that runs every second must not load the playground. */
interface CommandRow {
  /** For the list of commands; undefined for one that the last paragraph of the help names. */
  readonly summary?: string;
  readonly load: () => Promise<Command>;
}

const labCommandOf = (name: LabVerbName): CommandRow => ({
  load: async () => (await import("./commands/lab.ts")).labCommand(name),
});

/** Every command by its name. */
export const commands = {
  up: {
    summary: "The playground: etcd, several lnd nodes and a web page in one process.",
    load: async () => (await import("./commands/up.ts")).runUp,
  },
  etcd: {
    summary: "An etcd-compatible server in memory, with etcd's own flags.",
    load: async () => (await import("./commands/etcd.ts")).runEtcd,
  },
  lnd: {
    summary: "A simulated lnd, with lnd's own flags.",
    load: async () => (await import("./commands/lnd.ts")).runLnd,
  },
  lncli: {
    summary: "A client for a simulated lnd or a real one, with lncli's own flags and commands.",
    load: async () => (await import("./lncli/run-lncli.ts")).runLncli,
  },
  check: {
    summary: "Checks that probes, proxies and deployments find the leader.",
    load: async () => (await import("./commands/check.ts")).runCheck,
  },
  fix: {
    summary: "Fixes the probes of a manifest, a compose file or a script, and prints the patch.",
    load: async () => (await import("./commands/fix.ts")).runFix,
  },
  explain: {
    summary: "Explains a rule of check: the reason, what to do instead, examples.",
    load: async () => (await import("./commands/explain.ts")).runExplain,
  },
  generate: {
    summary: "Writes a configuration of a proxy or of Kubernetes that finds the leader.",
    load: async () => (await import("./commands/generate.ts")).runGenerate,
  },
  proxy: {
    summary: "A proxy in front of an lnd cluster that connects clients to the leader only.",
    load: async () => (await import("./commands/proxy.ts")).runProxy,
  },
  scenario: {
    summary: "Runs a scenario: faults in a cluster, and the expected result.",
    load: async () => (await import("./commands/scenario.ts")).runScenarioCommand,
  },
  race: {
    summary: "Tests whether two copies of your program can work at once, despite their election.",
    load: async () => (await import("./commands/race.ts")).runRace,
  },
  upgrade: {
    summary: "Runs a program's tests on two versions of lnd, and lists what the upgrade breaks.",
    load: async () => (await import("./commands/upgrade.ts")).runUpgrade,
  },
  sim: {
    summary: "Simulates hours of a cluster with random faults in seconds, and checks it.",
    load: async () => (await import("./commands/sim.ts")).runSim,
  },
  replay: {
    summary: "Repeats a recorded simulation, and compares the two event by event.",
    load: async () => (await import("./commands/replay.ts")).runReplay,
  },
  timing: {
    summary: "Calculates the longest outage, and the longest time with two leaders.",
    load: async () => (await import("./commands/timing.ts")).runTiming,
  },
  "serve-lab": {
    summary: "Holds nodes in given states on given ports, for tests in any language.",
    load: async () => (await import("./commands/serve-lab.ts")).runServeLab,
  },
  link: {
    summary: "Injects faults between any two programs, such as a real lnd and a real etcd.",
    load: async () => (await import("./commands/link.ts")).runLink,
  },
  doctor: {
    summary: "Checks that this machine has what leaderlab needs.",
    load: async () => (await import("./commands/doctor.ts")).runDoctor,
  },
  completion: {
    summary: "Prints a script that completes commands and flags in bash, zsh and fish.",
    load: async (): Promise<Command> =>
      (await import("./commands/completion.ts")).completionCommand(commands),
  },
  kill: labCommandOf("kill"),
  stop: labCommandOf("stop"),
  start: labCommandOf("start"),
  restart: labCommandOf("restart"),
  pause: labCommandOf("pause"),
  resume: labCommandOf("resume"),
  fault: labCommandOf("fault"),
  faults: labCommandOf("faults"),
  heal: labCommandOf("heal"),
  invariants: labCommandOf("invariants"),
  time: labCommandOf("time"),
  mine: labCommandOf("mine"),
  fund: labCommandOf("fund"),
  "etcd-stop": labCommandOf("etcd-stop"),
  "etcd-start": labCommandOf("etcd-start"),
} satisfies { readonly [name: string]: CommandRow };

/** Commands that print what the real programs print, byte for byte. */
const asTheRealOne: ReadonlySet<string> = new Set(["etcd", "lnd", "lncli"]);

/** Commands whose exit code 1 is a result: they exit with 2 when they could not run. */
const answersWithOne: ReadonlySet<string> = new Set([
  "check",
  "fix",
  "explain",
  "generate",
  "race",
  "upgrade",
  "invariants",
  "replay",
  "scenario",
  "sim",
  "timing",
  "doctor",
]);

/** The exit code of a command that could not run. */
export function getFailureCode(name: string): number {
  return answersWithOne.has(name) ? 2 : 1;
}

const usage = `Usage: leaderlab <command> [flags]

${Object.entries(commands)
  .flatMap(([name, row]) => ("summary" in row ? [`  ${name.padEnd(11)} ${row.summary}`] : []))
  .join("\n")}

In a running playground:

  kill, stop, start, restart, pause, resume   One of its nodes.
  fault, faults, heal                         The faults between its parts.
  invariants                                  Whether its invariants hold.
  time                                        How fast its time runs.
  etcd-stop, etcd-start                       Its etcd.
  mine, fund                                  Its chain: blocks, and coins for a node.

\`leaderlab help <command>\` shows a command's flags.
`;

/**
 * Runs the command that a command line names. An unknown one exits with 2. An unexpected error becomes one line, and
 * the exit code is the command's own for "could not run".
 */
export async function runCommand(argv: readonly string[], process: Terminal): Promise<Ending> {
  const [name, ...rest] = argv;
  // Patches are applied by programs, to files with any content.
  const keepsOut = name === "fix" && process.isOutRead !== true;
  const terminal = asTheRealOne.has(name ?? "") ? process : visibleTerminal(process, { keepsOut });
  if (name === "--version" || name === "-V" || name === "-v") {
    terminal.out(`leaderlab ${version}\n`);
    return { code: 0 };
  }
  if (name === "help" && rest[0] !== undefined) return runCommand([rest[0], "--help"], process);
  if (name === "--help" || name === "-h" || name === "help") {
    terminal.out(usage);
    return { code: 0 };
  }
  const row = commandOf(name);
  if (row === undefined) {
    terminal.err(await unknownCommand(name));
    return { code: 2 };
  }
  try {
    const command = await row.load();
    return await command(rest, terminal);
  } catch (error) {
    process.err(describeUnexpected(name ?? "", error, terminal.env));
    return { code: getFailureCode(name ?? "") };
  }
}

/** What to do about a missing or unknown command; the last line says what is wrong. */
async function unknownCommand(name: string | undefined): Promise<string> {
  if (name === undefined) return `${usage}\nleaderlab: name a command\n`;
  const { didYouMean } = await import("./command-line/suggestion.ts");
  const hint = didYouMean(name, [...Object.keys(commands), "--version", "--help"]);
  const what = name.startsWith("-") ? "flag" : "command";
  return hint === ""
    ? `${usage}\nleaderlab: there is no ${what} "${name}"\n`
    : `leaderlab: there is no ${what} "${name}"${hint} \`leaderlab help\` lists all commands\n`;
}

function commandOf(name = ""): CommandRow | undefined {
  return Object.hasOwn(commands, name) ? commands[name as keyof typeof commands] : undefined;
}
