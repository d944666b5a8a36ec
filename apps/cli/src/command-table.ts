import type { Command } from "./command-line/command-line.ts";
import type { LabCommandName } from "./lab/lab-commands.ts";

/** The sections of `leaderlab --help`, each with the labels of its lines by topic. */
export const helpSections = {
  "Develop without a real lnd": {
    lab: "Run a lab",
    dropIn: "Drop-in programs",
    peers: "Peers and channels",
    payments: "Pay and be paid",
    chain: "Control the chain",
    upgrade: "Try an lnd upgrade",
  },
  "Learn how clusters behave": {
    nodes: "Control nodes and etcd",
    faults: "Inject faults",
    observe: "Invariants and the clock",
    simulate: "Simulate incidents",
    timing: "Find the worst outage",
    race: "Test your own election",
  },
  "Test probes and proxies": {
    check: "Check a deployment",
    routing: "Route to the leader",
    states: "Hold nodes in any state",
  },
  "Set up": { setup: "This machine and shell" },
} as const;

type Section = keyof typeof helpSections;

/** A line of `leaderlab --help`. */
export type Topic = { [Name in Section]: keyof (typeof helpSections)[Name] }[Section];

/**
 * An entry in the command table. Commands are loaded lazily, so that a probe that runs every second
 * does not load the lab.
 */
export interface CommandEntry {
  /**
   * The command's line in the help. A `dropIn` imitates a real program, and keeps its flags, output
   * and exit codes.
   */
  readonly topic?: Topic;
  /** Marks an old spelling, which works but is left out of help, completion and docs. */
  readonly replacedBy?: string;
  /** One sentence for shell completion and the docs. */
  readonly summary?: string;
  /** Whether the command gives a verdict. Exit code 1 then means `fail` and nothing else. */
  readonly hasVerdict?: boolean;
  /** The flag that gives the command a verdict, if it has none without it. */
  readonly verdictFlag?: string;
  readonly load: () => Promise<Command>;
}

const loadLabCommand = (name: LabCommandName) => async (): Promise<Command> =>
  (await import("./commands/lab.ts")).labCommand(name);

const labCommand = (name: LabCommandName, topic: Topic): CommandEntry => ({
  topic,
  load: loadLabCommand(name),
});

/** All commands, by name. */
export const commands = {
  up: {
    topic: "lab",
    summary: "Runs a lab: etcd, several lnd nodes and a web page in one process.",
    load: async () => (await import("./commands/up.ts")).runUp,
  },
  etcd: {
    topic: "dropIn",
    summary: "An etcd-compatible server in memory.",
    load: async () => (await import("./commands/etcd.ts")).runEtcd,
  },
  lnd: {
    topic: "dropIn",
    summary: "A simulated lnd.",
    load: async () => (await import("./commands/lnd.ts")).runLnd,
  },
  lncli: {
    topic: "dropIn",
    summary: "A client for a simulated or real lnd.",
    load: async () => (await import("./lncli/run-lncli.ts")).runLncliCommand,
  },
  "bitcoin-cli": {
    topic: "dropIn",
    summary: "Mines and sends coins on a lab's chain.",
    load: async () => (await import("./bitcoin-cli/run-bitcoin-cli.ts")).runBitcoinCliCommand,
  },
  check: {
    topic: "check",
    hasVerdict: true,
    summary: "Checks that probes, proxies and deployments find the leader.",
    load: async () => (await import("./commands/check.ts")).runCheck,
  },
  fix: {
    topic: "check",
    hasVerdict: true,
    summary: "Fixes the probes of a manifest, a compose file or a script, and prints the patch.",
    load: async () => (await import("./commands/fix.ts")).runFix,
  },
  explain: {
    topic: "check",
    summary: "Explains one of check's rules, with a fix and examples.",
    load: async () => (await import("./commands/explain.ts")).runExplain,
  },
  drill: {
    topic: "check",
    hasVerdict: true,
    summary: "Fails your running cluster over once per node, and checks what its clients see.",
    load: async () => (await import("./commands/drill.ts")).runDrill,
  },
  generate: {
    topic: "routing",
    summary: "Generates a proxy or Kubernetes configuration that routes to the leader.",
    load: async () => (await import("./commands/generate.ts")).runGenerate,
  },
  proxy: {
    topic: "routing",
    summary: "A proxy in front of an lnd cluster that connects clients to the leader only.",
    load: async () => (await import("./commands/proxy.ts")).runProxy,
  },
  scenario: {
    topic: "simulate",
    hasVerdict: true,
    summary: "Runs a scripted sequence of faults and checks the expected outcome.",
    load: async () => (await import("./commands/scenario.ts")).runScenarioCommand,
  },
  race: {
    topic: "race",
    hasVerdict: true,
    summary: "Tests whether two copies of your program can work at once, despite their election.",
    load: async () => (await import("./commands/race.ts")).runRace,
  },
  upgrade: {
    topic: "upgrade",
    hasVerdict: true,
    summary: "Runs a program's tests on two versions of lnd, and lists what the upgrade breaks.",
    load: async () => (await import("./commands/upgrade.ts")).runUpgrade,
  },
  sim: {
    topic: "simulate",
    hasVerdict: true,
    summary: "Simulates hours of a cluster with random faults in seconds, and checks it.",
    load: async () => (await import("./commands/sim.ts")).runSim,
  },
  replay: {
    topic: "simulate",
    hasVerdict: true,
    summary: "Reruns a recorded simulation, and compares the two event by event.",
    load: async () => (await import("./commands/replay.ts")).runReplay,
  },
  timing: {
    topic: "timing",
    hasVerdict: true,
    summary: "Calculates the worst-case outage and split-brain window.",
    load: async () => (await import("./commands/timing.ts")).runTiming,
  },
  "serve-lab": {
    topic: "states",
    summary: "Holds nodes in given states on given ports, for tests in any language.",
    load: async () => (await import("./commands/serve-lab.ts")).runServeLab,
  },
  link: {
    topic: "faults",
    summary: "Injects faults between any two programs, such as a real lnd and a real etcd.",
    load: async () => (await import("./commands/link.ts")).runLink,
  },
  doctor: {
    topic: "setup",
    hasVerdict: true,
    summary: "Checks that this machine has what leaderlab needs.",
    load: async () => (await import("./commands/doctor.ts")).runDoctor,
  },
  completion: {
    topic: "setup",
    summary: "Prints a script that completes commands and flags in bash, zsh and fish.",
    load: async (): Promise<Command> =>
      (await import("./commands/completion.ts")).completionCommand(listCommands()),
  },
  version: {
    topic: "setup",
    summary: "Prints leaderlab's version.",
    load: async () => (await import("./commands/version.ts")).runVersion,
  },
  kill: labCommand("kill", "nodes"),
  stop: labCommand("stop", "nodes"),
  start: labCommand("start", "nodes"),
  restart: labCommand("restart", "nodes"),
  pause: labCommand("pause", "nodes"),
  resume: labCommand("resume", "nodes"),
  fault: labCommand("fault", "faults"),
  faults: labCommand("faults", "faults"),
  heal: labCommand("heal", "faults"),
  points: labCommand("points", "faults"),
  "fail-at": labCommand("fail-at", "faults"),
  "withhold-replies": labCommand("withhold-replies", "faults"),
  invariants: { ...labCommand("invariants", "observe"), hasVerdict: true },
  time: labCommand("time", "observe"),
  mine: labCommand("mine", "chain"),
  fund: labCommand("fund", "chain"),
  "set-fee-rate": labCommand("set-fee-rate", "chain"),
  pay: labCommand("pay", "payments"),
  "create-invoice": labCommand("create-invoice", "payments"),
  "lookup-invoice": labCommand("lookup-invoice", "payments"),
  "settle-invoice": labCommand("settle-invoice", "payments"),
  "cancel-invoice": labCommand("cancel-invoice", "payments"),
  "expire-invoice": labCommand("expire-invoice", "payments"),
  "fail-next-payment": labCommand("fail-next-payment", "payments"),
  "stop-peer": { replacedBy: "stop PEER", load: loadLabCommand("stop-peer") },
  "start-peer": { replacedBy: "start PEER", load: loadLabCommand("start-peer") },
  status: { ...labCommand("status", "lab"), verdictFlag: "--strict" },
  down: labCommand("down", "lab"),
  calls: labCommand("calls", "lab"),
  "add-peer": labCommand("add-peer", "peers"),
  "remove-peer": labCommand("remove-peer", "peers"),
  "set-node": labCommand("set-node", "peers"),
  "open-channel": labCommand("open-channel", "peers"),
  "close-channel": labCommand("close-channel", "peers"),
  "etcd-stop": { replacedBy: "stop etcd", load: loadLabCommand("etcd-stop") },
  "etcd-start": { replacedBy: "start etcd", load: loadLabCommand("etcd-start") },
} satisfies { readonly [name: string]: CommandEntry };

/** Looks up a command by its preferred or old name. */
export function findCommand(name = ""): CommandEntry | undefined {
  return Object.hasOwn(commands, name) ? commands[name as keyof typeof commands] : undefined;
}

/** Returns the commands that help, completion and docs show, with their names. */
export function listCommands(): readonly (CommandEntry & { readonly name: string })[] {
  return Object.entries<CommandEntry>(commands)
    .map(([name, entry]) => ({ name, ...entry }))
    .filter(({ replacedBy }) => replacedBy === undefined);
}
