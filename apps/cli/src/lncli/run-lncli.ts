import { runLncli as run, splitGlobalFlags } from "@leaderlab/lncli";
import { thisMachine } from "@leaderlab/lncli/this-machine";
import { CommandError } from "@leaderlab/options";
import { toCommandError } from "../command-line/usage-error.ts";
import { type ExitStatus, exitBySignal, firstSignal, type Terminal } from "../terminal/terminal.ts";
import { findOwnTarget } from "./find-own-target.ts";

/** Follows lncli's own help, which does not know these flags. */
const labHelp = `LAB OPTIONS (anywhere on the line):
   --dir value   The folder of a lab that \`leaderlab up --dir\` is running. It sets the address and credentials,
                 and replaces a container's --lnddir, --tlscertpath, --macaroonpath and --rpcserver.
   --api value   The URL of a running lab, instead of --dir
   --node value  The node or peer to call (default: lnd, which is the leader)

   Without --dir and --api, it finds the lab as other commands do. If you have a ~/.lnd, or pass a
   connection flag of lncli's own, it does so only if --node precedes the command.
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
  const target = namesLab ? undefined : findOwnTarget(argv, terminal.env);
  if (typeof target === "object") await warnOfRunningLab(target.lndDir, terminal);
  if (target !== undefined) return runLncli(argv, terminal);
  const { expandLabFlags } = await import("./lab-flags.ts");
  try {
    return await runLncli(
      await expandLabFlags(argv, terminal, { isOptional: !namesLab }),
      terminal,
    );
  } catch (thrown) {
    const error = toCommandError(thrown);
    if (!(error instanceof CommandError)) throw error;
    // Help and offline commands need no lab. The others fail when they look for ~/.lnd/tls.cert.
    const problem = `[lncli] ${error.message}\n`;
    const err = (text: string) => terminal.err(text.includes("TLS cert file") ? problem : text);
    if (!namesLab) return runLncli(argv, { ...terminal, err });
    terminal.err(problem);
    return { code: 1 };
  }
}

/** Tells a user who may mean the project's running lab that the command goes to a real node. */
async function warnOfRunningLab(lndDir: string, terminal: Terminal): Promise<void> {
  const { findRunningProjectLab } = await import("../lab/locate-lab.ts");
  const dir = await findRunningProjectLab();
  if (dir === undefined) return;
  terminal.err(
    `leaderlab: calling the node in ${lndDir}. Pass --dir ${dir} for this project's running lab.\n`,
  );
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
