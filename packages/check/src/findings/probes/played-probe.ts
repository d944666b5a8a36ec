import { type HeldState, heldStates, lndStates } from "../../model/check-report.ts";
import type { ConfEntry } from "../../model/deployment/lnd-settings.ts";
import { missedBy, type ReadProbe } from "../../model/deployment/read-probe.ts";
import type { LintSettings } from "../../model/file-kind.ts";
import type { Position } from "../../model/finding.ts";
import type { Block } from "../../model/scripts/syntax.ts";
import { answerFlags } from "../../play/lab/answer-flags.ts";
import { playedNodesFor } from "../../play/lab/start-played-nodes.ts";
import { type NetworkOutcome, playNetwork } from "../../play/run/play-probe.ts";
import { onlyAsks } from "../../play/scripts/asked-node.ts";
import { isAboutLightning } from "../../play/scripts/lnd-addresses.ts";
import { PlayedScript } from "../../play/scripts/played-script.ts";
import { parseLncli } from "../../play/scripts/programs/lncli.ts";
import type { Judgement } from "../../play/scripts/script-verdict.ts";
import { asksFor, type CalledCommand, calledBy } from "./called-command.ts";

/** The states in which every probe is played: lnd's six, and no lnd. */
export const playedStates = [...lndStates, "nothing-listening"] as const;

/** A probe with its result for each state. The rules work on these. */
export class PlayedProbe {
  readonly read: ReadProbe;
  readonly settings: LintSettings;
  /** The programs that it called in any state; may be empty. */
  readonly commands: readonly CalledCommand[];
  /** Its command; undefined for other handlers. */
  readonly script: PlayedScript | undefined;
  /** The reason and the position of a syntax error in its script. */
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
    this.commands = calledBy(read, played);
    const { syntaxError } = played;
    if (syntaxError === undefined) return;
    const { message, offset } = syntaxError;
    const position = read.script?.text.position([offset, offset]) ?? read.probe.position;
    if (position !== undefined) this.syntaxError = { message, position };
  }

  /** Plays a probe against a node in every state; `lnd` are the settings of the node, as far as they are known. */
  static async play(
    read: ReadProbe,
    settings: LintSettings,
    lnd: readonly ConfEntry[] = [],
  ): Promise<PlayedProbe> {
    const nodes = playedNodesFor(answerFlags(lnd));
    const { action, role } = read.probe;
    if (action.kind !== "exec") {
      const outcomes = missedBy(read) ? unreached : await playNetwork(action, nodes);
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

  /** The result for a state, with one or two spaces in lncli's output. */
  verdict(state: HeldState, spaces: 1 | 2 = 2): Judgement {
    if (this.script !== undefined) return this.script.judgement(state, spaces, this.limitMs);
    const outcome = this.#outcomes.get(state);
    return outcome === undefined ? "unknown" : outcome.isSuccess ? "yes" : "no";
  }

  /** What a probe of the kubelet itself saw; undefined for a command. */
  seen(state: HeldState): string | undefined {
    return this.#outcomes.get(state)?.detail;
  }

  /** The states in which it passes. */
  accepted(): readonly HeldState[] {
    return playedStates.filter((state) => this.verdict(state) === "yes");
  }

  /** After how long it is ended, as failed; undefined when it may wait. */
  get limitMs(): number | undefined {
    const { hasNoLimit, probe } = this.read;
    return hasNoLimit || this.role === "waiter" ? undefined : probe.timings.timeoutMs;
  }

  /** Whether it has to do with lnd. A script outside lnd's container that asks another program, or nothing, has not. */
  get isAboutLnd(): boolean {
    const { script } = this;
    if (script === undefined || script.asksLnd) return true;
    if (this.role !== "waiter" && this.read.image !== undefined) return true;
    const hasNotRun = script.syntaxError !== undefined || script.abortReason !== undefined;
    return hasNotRun && isAboutLightning(script.text);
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
   * Whether it is a task rather than a check: a script that nothing runs as a probe, and that changes something
   * in lnd, or succeeds whatever lnd answers.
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
    return this.commands.some(({ name, args }) => name === "lncli" && !onlyAsks(args));
  }

  /** Whether it opens or creates the wallet: then it rightly passes before lnd serves. */
  get opensWallet(): boolean {
    return this.#called.some(({ name, args }) =>
      name === "lncli"
        ? /^(?:unlock|create|init|changepassword)/.test(parseLncli(args).verb ?? "")
        : args.some((arg) => /\/v1\/(?:unlockwallet|initwallet)\b/.test(arg)),
    );
  }

  /** Whether it stops lnd, to do something without it: then it does not wait for a leader. */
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

  /** Whether a pass has an effect: traffic is sent to the node, or a script continues. */
  get isRelied(): boolean {
    return (this.role === "readiness" || this.role === "waiter") && !this.isTask;
  }

  get block(): Block | undefined {
    return this.read.script === undefined ? undefined : this.script?.block;
  }

  get position(): Position | undefined {
    return this.read.probe.position;
  }

  /** The position of a command; the probe's position for one that no shell reads. */
  positionOf(
    command: CalledCommand | undefined,
    range = command?.innerRange,
  ): Position | undefined {
    return command?.text === undefined || range === undefined
      ? this.position
      : command.text.position(range);
  }

  /** The command that asks for the state, if there is one. */
  stateCommand(): CalledCommand | undefined {
    const found = this.commands.filter((command) => asksFor(command, "state"));
    // The last of several waits decides when a script continues.
    return this.role === "waiter" ? found.at(-1) : found[0];
  }
}

/** What the kubelet sees when it asks where lnd does not listen. */
const unreached: ReadonlyMap<HeldState, NetworkOutcome> = new Map(
  heldStates.map((state) => [state, { isSuccess: false, detail: "connection refused" }]),
);
