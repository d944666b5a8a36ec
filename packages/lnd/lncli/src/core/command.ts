import type { Connection } from "./connection.ts";
import type { Flag, FlagValues } from "./flag.ts";
import type { LncliTerminal } from "./lncli-terminal.ts";

/** The context in which a command runs. */
export interface CommandContext {
  readonly terminal: LncliTerminal;
  /** The command's own flags. */
  readonly flags: FlagValues;
  /** The positional arguments. */
  readonly args: readonly string[];
  /**
   * The connection to the node. It is created before the command runs, or on first access if the
   * command `connectsLazily`. Creating it throws an LncliError if the global flags are invalid.
   */
  readonly connection: Connection;
  /** Prints the command's help. Call it when the arguments are wrong. */
  showHelp(): undefined;
}

/** Runs a command and prints its result. Rejects with an LncliError or an RpcError. */
export type CommandHandler = (call: CommandContext) => Promise<void>;

/** The definition of an lncli command. */
export interface Command {
  readonly name: string;
  /** The heading under which the help lists it, if any. */
  readonly category?: string;
  /** A one-line summary for the help. */
  readonly usage: string;
  /** Additional lines of help. */
  readonly description?: readonly string[];
  readonly flags?: readonly Flag[];
  /** The positional arguments, as shown in the help. */
  readonly argsUsage?: string;
  /** Whether its calls send a macaroon. The State and WalletUnlocker services need none. */
  readonly needsMacaroon: boolean;
  /**
   * Set if the command validates its arguments before reading the macaroon and certificate, or does
   * not need them.
   */
  readonly connectsLazily?: true;
  /**
   * Set if the node's errors are printed verbatim, because lncli's actionDecorator does not wrap
   * this command.
   */
  readonly printsRawErrors?: true;
  /**
   * Loads the handler lazily, so that a probe that runs every second does not load every command.
   */
  readonly load: () => Promise<CommandHandler>;
}
