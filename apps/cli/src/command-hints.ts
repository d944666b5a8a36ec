import { program } from "@leaderlab/text";

/** A hint for a command that other tools have but leaderlab does not, such as `logs`. */
interface CommandHint {
  readonly words: readonly string[];
  /** The commands to suggest, without the program's name, keyed by what they do. */
  readonly ways: { readonly [purpose: string]: string };
}

/** The hints shown for unknown commands. */
export const commandHints: readonly CommandHint[] = [
  {
    words: ["logs", "log", "tail"],
    ways: {
      "Show the folder that has each node's log file": "status",
      "List your app's RPC calls": "calls",
    },
  },
  {
    words: ["env", "credentials", "macaroon", "cert"],
    ways: { "Show the path of the .env file with your app's connection details": "status" },
  },
  {
    words: ["failover", "crash"],
    ways: {
      "Kill the leader of a running cluster, so that a standby takes over": "kill lnd",
      "Watch a simulated failover": "scenario run killed-leader",
    },
  },
  {
    words: ["invoice", "addinvoice"],
    ways: {
      "Create an invoice for your app to pay": "create-invoice 1000",
      "Create an invoice on your own node": "lncli --node lnd addinvoice 1000",
    },
  },
  {
    words: ["reset", "clean", "destroy", "wipe"],
    ways: {
      "Stop the lab. This deletes everything in a lab without a folder": "down",
      "Start a stored lab over. This deletes its wallets, channels and chain":
        "up --dir .lab --fresh",
    },
  },
  {
    words: ["ps", "ls", "list", "info", "nodes", "peers", "channels", "leader"],
    ways: { "Show the lab's nodes, leader and channels": "status" },
  },
  {
    words: ["init", "new", "run"],
    ways: {
      "Start a lab that survives restarts, with a funded node and a channel": "up --dir .lab",
      "Start a cluster of three nodes": "up",
    },
  },
  {
    words: ["balance"],
    ways: {
      "Show the balances of all channels": "status",
      "Show your node's on-chain balance": "lncli --node lnd walletbalance",
    },
  },
  {
    words: ["partition", "disconnect"],
    ways: { "Partition a node from etcd": "fault partition --link lnd-1:etcd --for 10s" },
  },
  {
    words: ["open", "ui", "web", "playground"],
    ways: {
      "Show the API's address, which also serves the web UI": "status",
      "Open a channel to a peer": "open-channel lnd alice 1000000",
    },
  },
];

/** Formats the advice for a word, or returns undefined if there is none. */
export function formatCommandHint(word: string): string | undefined {
  const hint = commandHints.find(({ words }) => words.includes(word));
  if (hint === undefined) return undefined;
  const ways = Object.entries(hint.ways).map(
    ([purpose, command]) => `${purpose}:\n  ${program} ${command}\n`,
  );
  return `${ways.join("")}\n--dir FOLDER selects a lab other than .lab. \`${program} help --all\` lists all commands.\n`;
}
