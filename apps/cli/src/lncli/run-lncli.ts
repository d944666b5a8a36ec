import { runLncli as run, splitGlobalFlags } from "@leaderlab/lncli";
import { thisMachine } from "@leaderlab/lncli/this-machine";
import { CommandError } from "@leaderlab/options";
import { toCommandError } from "../command-line/usage-error.ts";
import { type ExitStatus, exitBySignal, firstSignal, type Terminal } from "../terminal/terminal.ts";
import { namesOwnNode } from "./names-own-node.ts";

/** Follows lncli's own help, which does not know these flags. */
const labHelp = `LAB OPTIONS (anywhere on the line):
   --dir value   The folder of a lab that \`leaderlab up --dir\` is running. It sets the address and credentials,
                 and replaces a container's --lnddir, --tlscertpath, --macaroonpath and --rpcserver.
   --api value   The URL of a running lab, instead of --dir
   --node value  The node or peer to call (default: lnd, which is the leader)

   Without --dir and --api, it finds the lab as other commands do. With a connection flag of lncli's
   own, it does so only if --node precedes the command. If it finds no lab, it calls the node in ~/.lnd.
`;

/** Runs `leaderlab lncli` for a user, who may name a lab's node with `--dir`, `--api` and `--node`. */
export async function runLncliCommand(
  argv: readonly string[],
  terminal: Terminal,
): Promise<ExitStatus> {
  if (/^(-h|--?help|h|help)?$/.test(argv.join(" "))) {
    const status = await runLncli(argv, terminal);
    terminal.out(`\n${labHelp}`);
    return status;
  }
  const ownArgs = argv.includes("--") ? argv.slice(0, argv.indexOf("--")) : argv;
  // For a real node, a later --node is a mistyped flag of the subcommand, which lncli reports.
  const namesLab =
    ownArgs.some((text) => /^--(dir|api)(=|$)/.test(text)) ||
    splitGlobalFlags(argv).flags.some(({ words: [text = ""] }) => /^--node(=|$)/.test(text));
  if (!namesLab && namesOwnNode(argv, terminal.env)) return runLncli(argv, terminal);
  const { expandLabFlags } = await import("./lab-flags.ts");
  try {
    return await runLncli(
      await expandLabFlags(argv, terminal, { isOptional: !namesLab }),
      terminal,
    );
  } catch (thrown) {
    const error = toCommandError(thrown);
    if (!(error instanceof CommandError)) throw error;
    // Help and offline commands need no lab. The others must fail, and not reach the node in ~/.lnd.
    const problem = `[lncli] ${error.message}\n`;
    const err = (text: string) => terminal.err(text.includes("TLS cert file") ? problem : text);
    if (!namesLab) return runLncli(["--tlscertpath=no-running-lab", ...argv], { ...terminal, err });
    terminal.err(problem);
    return { code: 1 };
  }
}

/** Runs `leaderlab lncli`, which works with both simulated and real nodes. */
export async function runLncli(argv: readonly string[], terminal: Terminal): Promise<ExitStatus> {
  const cancelOnSignal = () => {
    const abortController = new AbortController();
    void firstSignal(terminal, { exitStatus: exitBySignal }).then(() => abortController.abort());
    return abortController.signal;
  };
  return { code: await run(argv, { ...terminal, machine: thisMachine, cancelOnSignal }) };
}
