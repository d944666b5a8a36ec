import type { Command } from "./command-line/command-line.ts";
import type { LabCommandName } from "./lab/lab-commands.ts";

/** The headings of `leaderlab help --all`. */
export const topics = {
  lab: "Run a lab",
  payments: "Pay and be paid",
  network: "Change the network and the chain",
  nodes: "Stop and start nodes",
  faults: "Inject faults",
  simulate: "Simulate a cluster, without a running lab",
  check: "Check probes, proxies and deployments",
  programs: "Test your own program",
  dropIn: "Stand in for a real program, with its flags",
  setup: "Set up",
} as const;

type Topic = keyof typeof topics;

/**
 * An entry in the command table. Commands are loaded lazily, so that a probe that runs every second
 * does not load the lab.
 */
export interface CommandEntry {
  /**
   * The command's heading in the help. A `dropIn` imitates a real program, and keeps its flags,
   * output and exit codes.
   */
  readonly topic: Topic;
  /** What the command does, in one line of the help. Shell completion shows it too. */
  readonly summary: string;
  /** Whether the command gives a verdict. Exit code 1 then means `fail` and nothing else. */
  readonly hasVerdict?: boolean;
  /** The flag that gives the command a verdict, if it has none without it. */
  readonly verdictFlag?: string;
  readonly load: () => Promise<Command>;
}

const labCommand = (name: LabCommandName, topic: Topic, summary: string): CommandEntry => ({
  topic,
  summary,
  load: async () => (await import("./commands/lab.ts")).labCommand(name),
});

/** All commands, by name, in the order of the help. */
export const commands = {
  up: {
    topic: "lab",
    summary: "Starts a lab: simulated lnd nodes and a web UI.",
    load: async () => (await import("./commands/up.ts")).runUp,
  },
  status: {
    ...labCommand("status", "lab", "Shows a lab's nodes, leader and channels."),
    verdictFlag: "--strict",
  },
  calls: labCommand("calls", "lab", "Lists the RPC calls that your app has made."),
  time: labCommand("time", "lab", "Shows, pauses or advances a lab's clock."),
  down: labCommand("down", "lab", "Stops the whole lab."),
  pay: labCommand("pay", "payments", "Pays your app, as a customer would."),
  "create-invoice": labCommand(
    "create-invoice",
    "payments",
    "Creates an invoice for your app to pay.",
  ),
  "lookup-invoice": labCommand("lookup-invoice", "payments", "Shows whether an invoice was paid."),
  "settle-invoice": labCommand("settle-invoice", "payments", "Lets a held payment succeed."),
  "cancel-invoice": labCommand("cancel-invoice", "payments", "Cancels an open or held invoice."),
  "expire-invoice": labCommand("expire-invoice", "payments", "Expires an open invoice now."),
  "collect-payment": labCommand(
    "collect-payment",
    "payments",
    "Ends a payment that is kept released.",
  ),
  "fail-next-payment": labCommand(
    "fail-next-payment",
    "payments",
    "Makes the next payment fail, or get stuck.",
  ),
  "add-peer": labCommand("add-peer", "network", "Adds a peer to the network."),
  "remove-peer": labCommand("remove-peer", "network", "Removes a peer, and closes its channels."),
  "set-node": labCommand(
    "set-node",
    "network",
    "Changes a node's alias, lnd version or lnd flags.",
  ),
  "open-channel": labCommand("open-channel", "network", "Opens a channel between two nodes."),
  "close-channel": labCommand("close-channel", "network", "Closes a channel."),
  fund: labCommand("fund", "network", "Sends on-chain coins to a node or an address."),
  mine: labCommand("mine", "network", "Mines blocks."),
  "replace-tx": labCommand("replace-tx", "network", "Replaces an unconfirmed deposit."),
  reorg: labCommand("reorg", "network", "Replaces the last blocks."),
  "set-fee-rate": labCommand("set-fee-rate", "network", "Sets the chain's fee estimate."),
  kill: labCommand("kill", "nodes", "Kills one node of a lab, like kill -9."),
  stop: labCommand("stop", "nodes", "Stops one node, a peer or etcd. The lab keeps running."),
  start: labCommand("start", "nodes", "Starts a node, peer or etcd that was stopped or killed."),
  restart: labCommand("restart", "nodes", "Restarts one node."),
  pause: labCommand("pause", "nodes", "Freezes one node, like SIGSTOP."),
  resume: labCommand("resume", "nodes", "Lets a frozen node continue."),
  fault: labCommand("fault", "faults", "Injects a fault into a lab, such as a partition."),
  faults: labCommand("faults", "faults", "Lists the faults that are active now."),
  heal: labCommand("heal", "faults", "Ends active faults."),
  points: labCommand("points", "faults", "Lists the points in your app's work where lnd can fail."),
  "fail-at": labCommand(
    "fail-at",
    "faults",
    "Makes lnd fail when your app next reaches a given point.",
  ),
  "withhold-replies": labCommand(
    "withhold-replies",
    "faults",
    "Makes a node execute one method's calls without replying.",
  ),
  invariants: {
    ...labCommand(
      "invariants",
      "faults",
      "Checks that a lab has kept lnd's and etcd's guarantees.",
    ),
    hasVerdict: true,
  },
  link: {
    topic: "faults",
    summary: "Runs a TCP proxy with faults between any two programs.",
    load: async () => (await import("./commands/link.ts")).runLink,
  },
  scenario: {
    topic: "simulate",
    hasVerdict: true,
    summary: "Plays a scripted incident, such as an etcd outage.",
    load: async () => (await import("./commands/scenario.ts")).runScenarioCommand,
  },
  sim: {
    topic: "simulate",
    hasVerdict: true,
    summary: "Simulates hours of random faults, and records any failure.",
    load: async () => (await import("./commands/sim.ts")).runSim,
  },
  replay: {
    topic: "simulate",
    hasVerdict: true,
    summary: "Reruns a recording from sim, or shows one in the web UI.",
    load: async () => (await import("./commands/replay.ts")).runReplay,
  },
  timing: {
    topic: "simulate",
    hasVerdict: true,
    summary: "Calculates the longest outage and split brain.",
    load: async () => (await import("./commands/timing.ts")).runTiming,
  },
  check: {
    topic: "check",
    hasVerdict: true,
    summary: "Checks that probes and proxies find the leader.",
    load: async () => (await import("./commands/check.ts")).runCheck,
  },
  explain: {
    topic: "check",
    summary: "Explains one of check's rules, and how to follow it.",
    load: async () => (await import("./commands/explain.ts")).runExplain,
  },
  fix: {
    topic: "check",
    hasVerdict: true,
    summary: "Prints a patch that fixes a file's probes or proxy.",
    load: async () => (await import("./commands/fix.ts")).runFix,
  },
  generate: {
    topic: "check",
    summary: "Writes a proxy or Kubernetes configuration for a cluster.",
    load: async () => (await import("./commands/generate.ts")).runGenerate,
  },
  proxy: {
    topic: "check",
    summary: "Runs a proxy that connects clients to the leader.",
    load: async () => (await import("./commands/proxy.ts")).runProxy,
  },
  "serve-lab": {
    topic: "check",
    summary: "Holds nodes in fixed states, for your own probe tests.",
    load: async () => (await import("./commands/serve-lab.ts")).runServeLab,
  },
  drill: {
    topic: "check",
    hasVerdict: true,
    summary: "Fails over a staging cluster, and reports what clients saw.",
    load: async () => (await import("./commands/drill.ts")).runDrill,
  },
  upgrade: {
    topic: "programs",
    hasVerdict: true,
    summary: "Runs your tests on two lnd versions, and compares them.",
    load: async () => (await import("./commands/upgrade.ts")).runUpgrade,
  },
  race: {
    topic: "programs",
    hasVerdict: true,
    summary: "Tests your own leader election or lock under faults.",
    load: async () => (await import("./commands/race.ts")).runRace,
  },
  lnd: {
    topic: "dropIn",
    summary: "Runs one simulated lnd.",
    load: async () => (await import("./commands/lnd.ts")).runLnd,
  },
  etcd: {
    topic: "dropIn",
    summary: "Runs an etcd-compatible server in memory.",
    load: async () => (await import("./commands/etcd.ts")).runEtcd,
  },
  lncli: {
    topic: "dropIn",
    summary: "Calls a simulated or real lnd.",
    load: async () => (await import("./lncli/run-lncli.ts")).runLncliCommand,
  },
  "bitcoin-cli": {
    topic: "dropIn",
    summary: "Mines and sends coins on a lab's chain.",
    load: async () => (await import("./bitcoin-cli/run-bitcoin-cli.ts")).runBitcoinCliCommand,
  },
  doctor: {
    topic: "setup",
    hasVerdict: true,
    summary: "Checks that this machine has what leaderlab needs.",
    load: async () => (await import("./commands/doctor.ts")).runDoctor,
  },
  completion: {
    topic: "setup",
    summary: "Prints a completion script for bash, zsh or fish.",
    load: async (): Promise<Command> =>
      (await import("./commands/completion.ts")).completionCommand(listCommands()),
  },
  version: {
    topic: "setup",
    summary: "Prints leaderlab's version.",
    load: async () => (await import("./commands/version.ts")).runVersion,
  },
} satisfies { readonly [name: string]: CommandEntry };

/** Looks up a command by its name. */
export function findCommand(name = ""): CommandEntry | undefined {
  return Object.hasOwn(commands, name) ? commands[name as keyof typeof commands] : undefined;
}

/** Lists the entries of the command table in order, each with its name. */
export function listCommands(): readonly (CommandEntry & { readonly name: string })[] {
  return Object.entries<CommandEntry>(commands).map(([name, entry]) => ({ name, ...entry }));
}
