import { type Flag, flagPattern, helpFlag } from "./flag.ts";
import type { LncliTerminal } from "./lncli-terminal.ts";

/** The networks that lncli accepts. The network determines the macaroon folder. */
export const networks = ["mainnet", "testnet", "testnet4", "regtest", "signet", "simnet"] as const;

/**
 * Returns the flags that precede the command, with lncli's names, defaults and environment
 * variables.
 */
export function globalFlags({
  env,
  machine,
}: Pick<LncliTerminal, "env" | "machine">): readonly Flag[] {
  return defineFlags(machine.environment(env).appDir("lnd"));
}

/**
 * Splits a command line into the flags that precede the command, by their long names, and the rest.
 * It validates nothing, and assumes that an unknown flag takes a value, so that a wrapper can add flags.
 */
export function splitGlobalFlags(argv: readonly string[]) {
  const known = defineFlags("");
  const flags: { name: string; value: string | undefined; words: readonly string[] }[] = [];
  const rest = [...argv];
  for (;;) {
    const [, name, inlineValue] = flagPattern.exec(rest[0] ?? "") ?? [];
    if (name === undefined) return { flags, rest };
    const flag = known.find(({ names }) => names.includes(name));
    const words = rest.splice(0, inlineValue !== undefined || flag?.kind === "boolean" ? 1 : 2);
    flags.push({ name: flag?.names[0] ?? name, value: inlineValue ?? words[1], words });
  }
}

function defineFlags(lndFolder: string): readonly Flag[] {
  return [
    envFlag("rpcserver", "The node's gRPC address: host:port, a port, or unix:/path.", {
      defaultValue: "localhost:10009",
    }),
    envFlag("lnddir", "The node's directory, which contains tls.cert and the macaroons.", {
      defaultValue: lndFolder,
    }),
    envFlag("socksproxy", "Not simulated."),
    envFlag("tlscertpath", "The node's certificate. Ignored unless --lnddir has its default.", {
      defaultValue: `${lndFolder}/tls.cert`,
    }),
    envFlag("chain", "Has no effect: the chain is bitcoin.", {
      short: "c",
      defaultValue: "bitcoin",
    }),
    envFlag("network", `One of ${networks.join(", ")}.`, { short: "n", defaultValue: "mainnet" }),
    { names: ["no-macaroons"], kind: "boolean", usage: "Send no macaroon." },
    envFlag("macaroonpath", "The macaroon to send; default: the network's admin.macaroon."),
    {
      names: ["macaroontimeout"],
      kind: "integer",
      usage: "How many seconds the macaroon stays valid after it is sent.",
      defaultValue: 60n,
      variable: "LNCLI_MACAROONTIMEOUT",
    },
    envFlag("macaroonip", "Restrict the macaroon to this client IP address."),
    envFlag("profile", "Not simulated.", { short: "p" }),
    envFlag(
      "macfromjar",
      "The name of the macaroon to send. Without profiles, this is its file name.",
    ),
    {
      names: ["metadata"],
      kind: "list",
      usage: "A key:value pair to send with every call. May be repeated.",
    },
    {
      names: ["insecure"],
      kind: "boolean",
      usage: "Connect without TLS.",
      isHidden: true,
    },
    helpFlag,
    { names: ["version", "v"], kind: "boolean", usage: "print the version" },
  ];
}

/** Defines a string flag that can also be set by an environment variable. */
function envFlag(
  name: string,
  usage: string,
  { short, defaultValue }: { readonly short?: string; readonly defaultValue?: string } = {},
): Flag {
  return {
    names: short === undefined ? [name] : [name, short],
    kind: "string",
    usage,
    ...(defaultValue !== undefined && { defaultValue }),
    variable: `LNCLI_${name.toUpperCase()}`,
  };
}
