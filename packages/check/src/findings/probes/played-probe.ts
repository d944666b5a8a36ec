import { type HeldState, heldStates, lndStates } from "../../model/check-report.ts";
import type { ConfEntry } from "../../model/deployment/lnd-settings.ts";
import { explainUnreachable, type ReadProbe } from "../../model/deployment/read-probe.ts";
import type { LintSettings } from "../../model/file-kind.ts";
import type { Position } from "../../model/finding.ts";
import type { Block } from "../../model/scripts/syntax.ts";
import { toNodeFlags } from "../../play/lab/node-flags.ts";
import { playedNodesFor } from "../../play/lab/start-played-nodes.ts";
import { type NetworkOutcome, playNetwork } from "../../play/run/play-probe.ts";
import { scriptMentionsLnd } from "../../play/scripts/lnd-addresses.ts";
import { PlayedScript } from "../../play/scripts/played-script.ts";
import { parseLncli } from "../../play/scripts/programs/lncli.ts";
import { isReadOnlyCommand } from "../../play/scripts/recording-node.ts";
import type { Judgement } from "../../play/scripts/script-verdict.ts";
import { type CalledCommand, listCalledCommands, queries } from "./called-command.ts";

/** The states that the rules look at: lnd's six, and no lnd at all. */
export const playedStates = [...lndStates, "nothing-listening"] as const;

/** A probe together with its result in each state. This is the input of the rules. */
export class PlayedProbe {
  readonly read: ReadProbe;
  readonly settings: LintSettings;
  /** The programs that it called in any state. */
  readonly commands: readonly CalledCommand[];
  /** The script of an exec probe. Undefined for other probe types. */
  readonly script: PlayedScript | undefined;
  /** The syntax error in its script, if any. */
  readonly syntaxError: { readonly message: string; readonly position: Position } | undefined;
  readonly #outcomes: ReadonlyMap<HeldState, NetworkOutcome>;

  private constructor(
    read: ReadProbe,
    settings: LintSettings,
    played: PlayedScript | ReadonlyMap<HeldState, NetworkOutcome>,
  ) {
    this.read = read;
    this.settings = settings;
    if (!(played instanceof PlayedScript)) {
      this.#outcomes = played;
      this.commands = [];
      return;
    }
    this.#outcomes = new Map();
    this.script = played;
    this.commands = listCalledCommands(read, played);
    const { syntaxError } = played;
    if (syntaxError === undefined) return;
    const { message, offset } = syntaxError;
    const position = read.script?.text.position([offset, offset]) ?? read.probe.position;
    if (position !== undefined) this.syntaxError = { message, position };
  }

  /**
   * Runs a probe against a node in every state. `lnd` holds the node's options, as far as they are
   * known.
   */
  static async play(
    read: ReadProbe,
    settings: LintSettings,
    lnd: readonly ConfEntry[] = [],
  ): Promise<PlayedProbe> {
    const nodes = playedNodesFor(toNodeFlags(lnd));
    const { action, role } = read.probe;
    if (action.kind !== "exec") {
      const outcomes = explainUnreachable(read) ? unreached : await playNetwork(action, nodes);
      return new PlayedProbe(read, settings, outcomes);
    }
    const script = await PlayedScript.read(action.command, {
      nodes,
      text: read.script?.text.text,
      isWaiter: role === "waiter",
      env: read.env,
    });
    await script.playIn(heldStates);
    return new PlayedProbe(read, settings, script);
  }

  /** Returns the result in a state, given the number of spaces after a colon in lncli's output. */
  verdict(state: HeldState, spaces: 1 | 2 = 2): Judgement {
    if (this.script !== undefined) return this.script.judgement(state, spaces, this.limitMs);
    const outcome = this.#outcomes.get(state);
    return outcome === undefined ? "unknown" : outcome.isSuccess ? "yes" : "no";
  }

  /** Returns what an httpGet, tcpSocket or grpc probe saw. Undefined for an exec probe. */
  seen(state: HeldState): string | undefined {
    return this.#outcomes.get(state)?.detail;
  }

  /** Returns the states in which it passes. */
  accepted(): readonly HeldState[] {
    return playedStates.filter((state) => this.verdict(state) === "yes");
  }

  /** Its timeout in milliseconds. Undefined if it may run indefinitely. */
  get limitMs(): number | undefined {
    const { hasNoLimit, probe } = this.read;
    return hasNoLimit || this.role === "waiter" ? undefined : probe.timings.timeoutMs;
  }

  /** Whether it is a probe of lnd: it queries lnd, or runs in lnd's container. */
  get isAboutLnd(): boolean {
    const { script } = this;
    if (script === undefined || script.asksLnd) return true;
    if (this.role !== "waiter" && this.read.image !== undefined) return true;
    const hasNotRun = script.syntaxError !== undefined || script.abortReason !== undefined;
    return hasNotRun && scriptMentionsLnd(script.text);
  }

  /** Whether it calls a program that the virtual shell does not have, and uses the result. */
  get callsUnknownProgram(): boolean {
    return (this.script?.runs ?? []).some(({ unknown, unknownOutputs }) =>
      [...unknown.keys(), ...unknownOutputs.keys()].some((name) => !name.startsWith("lncli ")),
    );
  }

  /** Whether it waits for a while on a standby, and then passes. */
  get givesUp(): boolean {
    const [waiting, serving] = (["WAITING_TO_START", "SERVER_ACTIVE"] as const).map(
      (state) => this.script?.runIn(state)?.durationMs ?? 0,
    );
    return (
      this.verdict("WAITING_TO_START") === "yes" && waiting !== serving && Number.isFinite(waiting)
    );
  }

  /**
   * Whether it is a one-off task rather than a check: a standalone script that modifies lnd, or
   * that succeeds whatever lnd answers.
   */
  get isTask(): boolean {
    if (this.read.hasNoLimit !== true || this.role === "waiter") return false;
    return (
      this.changesLnd ||
      (this.accepted().length > 0 && playedStates.every((state) => this.verdict(state) !== "no"))
    );
  }

  /** Whether it calls lncli with a command that is not read-only. */
  get changesLnd(): boolean {
    return this.commands.some(({ name, args }) => name === "lncli" && !isReadOnlyCommand(args));
  }

  /** Whether it unlocks or creates the wallet, in which case it may pass before lnd serves. */
  get opensWallet(): boolean {
    return this.#called.some(({ name, args }) =>
      name === "lncli"
        ? /^(?:unlock|create|init|changepassword)/.test(parseLncli(args).verb ?? "")
        : args.some((arg) => /\/v1\/(?:unlockwallet|initwallet)\b/.test(arg)),
    );
  }

  /** Whether it stops lnd for maintenance, in which case it is not waiting for a leader. */
  get stopsLnd(): boolean {
    return this.#called.some(({ name, args }) => {
      if (name === "lncli") return parseLncli(args).verb === "stop";
      if (/^(?:pkill|killall)$/.test(name)) return args.includes("lnd") && !args.includes("-0");
      const isStopping = /^(?:systemctl|service|docker|podman|docker-compose)$/.test(name);
      return isStopping && args.includes("stop") && args.some((arg) => /\blnd\b/.test(arg));
    });
  }

  get #called() {
    return (this.script?.runs ?? []).flatMap(({ programs }) => programs);
  }

  get role() {
    return this.read.probe.role;
  }

  /** Whether passing has an effect: the node gets traffic, or a script continues. */
  get isRelied(): boolean {
    return (this.role === "readiness" || this.role === "waiter") && !this.isTask;
  }

  get block(): Block | undefined {
    return this.read.script === undefined ? undefined : this.script?.block;
  }

  get position(): Position | undefined {
    return this.read.probe.position;
  }

  /** Returns a command's position, or the probe's if it runs without a shell. */
  positionOf(
    command: CalledCommand | undefined,
    range = command?.innerRange,
  ): Position | undefined {
    return command?.text === undefined || range === undefined
      ? this.position
      : command.text.position(range);
  }

  /** Returns the command that queries the state, if any. */
  stateCommand(): CalledCommand | undefined {
    const found = this.commands.filter((command) => queries(command, "state"));
    // The last of several waits decides when a script continues.
    return this.role === "waiter" ? found.at(-1) : found[0];
  }
}

/** The results of a probe that targets an address on which lnd does not listen. */
const unreached: ReadonlyMap<HeldState, NetworkOutcome> = new Map(
  heldStates.map((state) => [state, { isSuccess: false, detail: "connection refused" }]),
);
