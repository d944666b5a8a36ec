import type { Cluster } from "@leaderlab/cluster-core";
import type { TerminalKeys } from "../terminal/terminal-keys.ts";

/** Dependencies of `listenToKeys`. */
export interface LabKeysDeps {
  readonly cluster: Pick<Cluster, "snapshot" | "node">;
  /** Undefined with `--no-web`. */
  readonly webUrl: string | undefined;
  openPage(url: string): Promise<boolean>;
  out(text: string): void;
}

const pageHelp = `
  o       opens the web UI`;
const keysHelp = `
  k       kills the leader
  h       shows this help
  Ctrl-C  stops everything

`;

/** Handles the keyboard shortcuts of `leaderlab up`. Returns a function that stops listening. */
export function listenToKeys(keys: TerminalKeys, deps: LabKeysDeps): () => void {
  const { cluster, webUrl, openPage, out } = deps;
  const help = () => out(`${webUrl === undefined ? "" : pageHelp}${keysHelp}`);
  const actions: { readonly [key: string]: () => void | Promise<void> } = {
    async o() {
      if (webUrl === undefined) out("  there is no page: it was started with --no-web\n");
      else if (!(await openPage(webUrl))) out(`  no browser could be started; open ${webUrl}\n`);
    },
    async k() {
      const { leader } = cluster.snapshot();
      if (leader === null) out("  there is no leader to kill\n");
      else await cluster.node(leader).kill();
    },
    h: help,
    "?": help,
    "\r": () => out("\n"),
  };
  return keys.listen((key) => {
    const action = Object.hasOwn(actions, key) ? actions[key] : undefined;
    // A node that is already stopping refuses to be killed.
    Promise.resolve(action?.()).catch((error: Error) => out(`  ${error.message}\n`));
  });
}
