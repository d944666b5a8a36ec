import { leaderlab } from "./leaderlab.ts";

/** The flags of `up` that avoid fixed ports. */
export const freePorts = ["--port", "0", "--etcd-port", "0", "--rest-port", "0", "--rpc-port", "0"];

/** A running `leaderlab up`. */
export interface Lab extends AsyncDisposable {
  /** Waits for a matching line of the playground's JSON output. */
  line(pattern: RegExp): Promise<string>;
  /** Runs a command against the playground, and returns its output and exit code. */
  ask(...argv: string[]): Promise<{ readonly said: string; readonly code: number | null }>;
  get<Reply>(path: string): Promise<Reply>;
}

/** Runs `leaderlab up`, and waits until it is ready. */
export async function startLab(...flags: string[]): Promise<Lab> {
  const up = leaderlab(["up", "--json", ...freePorts, ...flags]);
  const { webUrl } = JSON.parse(await up.line(/"kind":"ready"/)) as { readonly webUrl: string };
  return {
    line: (pattern) => up.line(pattern),
    async ask(...argv) {
      await using verb = leaderlab([...argv, "--api", webUrl]);
      const { code } = await verb.ended;
      return { said: verb.output.trim(), code };
    },
    get: async (path) => (await fetch(`${webUrl}api/${path}`)).json() as never,
    [Symbol.asyncDispose]: () => up[Symbol.asyncDispose](),
  };
}
