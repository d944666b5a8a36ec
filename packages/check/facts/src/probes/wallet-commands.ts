import { anyOf, type HeldState, type Range } from "@leaderlab/check-model";

/** Matches `lncli VERB` or `$CLI VERB`, unless it is only echoed. */
const matchVerb = (verbs: string) =>
  new RegExp(
    `(?:cli\\S*|\\$\\S+) +(?:[^\\n|;&]{0,200} )?(?:${verbs})(?![\\w-])(?<!echo [^\\n|;]*)`,
  );

/** The commands that open the wallet, by the state in which lnd waits for them. */
const walletCommands: readonly (readonly [HeldState, RegExp])[] = [
  ["LOCKED", anyOf([matchVerb("unlock|changepassword"), /\bunlockwallet\b/], "i")],
  ["NON_EXISTING", anyOf([matchVerb("create|createwatchonly"), /\binit-?wallet\b/], "i")],
];

/** Captures the name of a function that is defined on one line, or up to a closing brace in its column. */
const functionDefinition =
  /^([ \t]*)(?:function +)?([\w-]+) *(?:\(\))?\s*\{(?:[^\n]*\}[ \t]*$|(?:[^\n]*\n){1,200}?\1\})/gm;

export const stripComments = (text: string) => text.replace(/^[ \t]*#.*/gm, "");

const listOpenedStates = (text: string) =>
  walletCommands.flatMap(([state, command]) => (command.test(stripComments(text)) ? [state] : []));

/** Returns whether a script has a command that unlocks or creates the wallet. */
export const opensWallet = (script: string) => listOpenedStates(script).length > 0;

export const unlocksWallet = (script: string) => listOpenedStates(script).includes("LOCKED");

/**
 * Lists the states in which lnd waits for a command that the script first runs after this part of
 * it. A function counts where it is called, not where it is defined.
 */
export function listWalletStates(script: string, [, end]: Range): readonly HeldState[] {
  const [before, after] = [script.slice(0, end), script.slice(end)];
  const statements = before.replace(functionDefinition, "");
  const withCallees = (text: string) => {
    const words = new Set(stripComments(text).match(/[\w-]+/g));
    const called = [...before.matchAll(functionDefinition)].filter(([, , name = ""]) =>
      words.has(name),
    );
    return [text, ...called.map(([definition]) => definition)].join("\n");
  };
  return opensWallet(withCallees(statements)) ? [] : listOpenedStates(withCallees(after));
}
