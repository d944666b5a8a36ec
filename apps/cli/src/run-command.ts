import type { Command } from "./command-line/command-line.ts";
import type { LabCommandName } from "./lab/lab-commands.ts";
import { version } from "./process/version.ts";
import { createEscapingTerminal } from "./terminal/escaping-terminal.ts";
import type { ExitStatus, Terminal } from "./terminal/terminal.ts";
import { describeUnexpected } from "./unexpected-error.ts";

/**
 * An entry in the command table. Commands are loaded lazily, so that a probe that runs every second
 * does not load the playground.
 */
interface CommandEntry {
  /**
   * The line in the list of commands. Playground commands have none, because the help groups them
   * separately.
   */
  readonly summary?: string;
  readonly load: () => Promise<Command>;
}

const labCommand = (name: LabCommandName): CommandEntry => ({
  load: async () => (await import("./commands/lab.ts")).labCommand(name),
});

/** All commands, by name. */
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
    load: async () => (await import("./lncli/run-lncli.ts")).runLncliCommand,
  },
  "bitcoin-cli": {
    summary: "Mines and sends coins on a lab's chain, with bitcoin-cli's own flags and commands.",
    load: async () => (await import("./bitcoin-cli/run-bitcoin-cli.ts")).runBitcoinCliCommand,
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
    summary: "Explains one of check's rules, with a fix and examples.",
    load: async () => (await import("./commands/explain.ts")).runExplain,
  },
  generate: {
    summary: "Generates a proxy or Kubernetes configuration that routes to the leader.",
    load: async () => (await import("./commands/generate.ts")).runGenerate,
  },
  proxy: {
    summary: "A proxy in front of an lnd cluster that connects clients to the leader only.",
    load: async () => (await import("./commands/proxy.ts")).runProxy,
  },
  scenario: {
    summary: "Runs a scripted sequence of faults and checks the expected outcome.",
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
    summary: "Reruns a recorded simulation, and compares the two event by event.",
    load: async () => (await import("./commands/replay.ts")).runReplay,
  },
  timing: {
    summary: "Calculates the worst-case outage and split-brain window.",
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
  kill: labCommand("kill"),
  stop: labCommand("stop"),
  start: labCommand("start"),
  restart: labCommand("restart"),
  pause: labCommand("pause"),
  resume: labCommand("resume"),
  fault: labCommand("fault"),
  faults: labCommand("faults"),
  heal: labCommand("heal"),
  invariants: labCommand("invariants"),
  time: labCommand("time"),
  mine: labCommand("mine"),
  fund: labCommand("fund"),
  "set-fee-rate": labCommand("set-fee-rate"),
  pay: labCommand("pay"),
  "create-invoice": labCommand("create-invoice"),
  "lookup-invoice": labCommand("lookup-invoice"),
  "settle-invoice": labCommand("settle-invoice"),
  "cancel-invoice": labCommand("cancel-invoice"),
  "expire-invoice": labCommand("expire-invoice"),
  "fail-next-payment": labCommand("fail-next-payment"),
  "stop-peer": labCommand("stop-peer"),
  "start-peer": labCommand("start-peer"),
  calls: labCommand("calls"),
  "etcd-stop": labCommand("etcd-stop"),
  "etcd-start": labCommand("etcd-start"),
} satisfies { readonly [name: string]: CommandEntry };

/** Commands that imitate real programs. Their output is passed through byte for byte. */
const dropInCommands: ReadonlySet<string> = new Set(["etcd", "lnd", "lncli", "bitcoin-cli"]);

/**
 * Commands that use exit code 1 for a negative result, and therefore exit with 2 when they cannot
 * run.
 */
const verdictCommands: ReadonlySet<string> = new Set([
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

/** Returns the exit code that a command uses when it cannot run. */
export function getFailureCode(name: string): number {
  return verdictCommands.has(name) ? 2 : 1;
}

const usage = `Usage: leaderlab <command> [flags]

${Object.entries(commands)
  .flatMap(([name, entry]) => ("summary" in entry ? [`  ${name.padEnd(11)} ${entry.summary}`] : []))
  .join("\n")}

In a running playground:

  kill, stop, start, restart, pause, resume   Control a node.
  fault, faults, heal                         Inject, list and remove faults.
  invariants                                  Check the invariants.
  time                                        Pause, advance or speed up time.
  etcd-stop, etcd-start                       Stop or start etcd.

As the other party of your app:

  pay                                         Pay an invoice.
  create-invoice, lookup-invoice              Create an invoice for your app, or show its state.
  settle-invoice, cancel-invoice              Resolve a held invoice.
  expire-invoice, fail-next-payment           Make a payment fail.
  stop-peer, start-peer                       Take a peer offline, or bring it back.
  mine, fund, set-fee-rate                    Mine blocks, send coins, or change the fee estimate.
  calls                                       List your app's RPC calls.

\`leaderlab help <command>\` shows a command's flags.
`;

/**
 * Runs the command named by the first argument. An unknown command exits with 2. An unexpected
 * error is printed as one line, and exits with the command's failure code.
 */
export async function runCommand(
  argv: readonly string[],
  rawTerminal: Terminal,
): Promise<ExitStatus> {
  const [name, ...rest] = argv;
  // A patch must reach `patch` unescaped, whatever the file contains.
  const rawStdout = name === "fix" && rawTerminal.isStdoutTty !== true;
  const terminal = dropInCommands.has(name ?? "")
    ? rawTerminal
    : createEscapingTerminal(rawTerminal, { rawStdout });
  if (name === "--version" || name === "-V" || name === "-v") {
    terminal.out(`leaderlab ${version}\n`);
    return { code: 0 };
  }
  if (name === "help" && rest[0] !== undefined) return runCommand([rest[0], "--help"], rawTerminal);
  if (name === "--help" || name === "-h" || name === "help") {
    terminal.out(usage);
    return { code: 0 };
  }
  const entry = findCommand(name);
  if (entry === undefined) {
    terminal.err(await unknownCommand(name));
    return { code: 2 };
  }
  try {
    const command = await entry.load();
    return await command(rest, terminal);
  } catch (error) {
    rawTerminal.err(describeUnexpected(name ?? "", error, terminal.env));
    return { code: getFailureCode(name ?? "") };
  }
}

/** Formats the error for a missing or unknown command. The last line states the problem. */
async function unknownCommand(name: string | undefined): Promise<string> {
  if (name === undefined) return `${usage}\nleaderlab: a command is required\n`;
  const { didYouMean } = await import("./command-line/suggestion.ts");
  const hint = didYouMean(name, [...Object.keys(commands), "--version", "--help"]);
  const kind = name.startsWith("-") ? "flag" : "command";
  return hint === ""
    ? `${usage}\nleaderlab: unknown ${kind} "${name}"\n`
    : `leaderlab: unknown ${kind} "${name}"${hint} \`leaderlab help\` lists all commands\n`;
}

function findCommand(name = ""): CommandEntry | undefined {
  return Object.hasOwn(commands, name) ? commands[name as keyof typeof commands] : undefined;
}
