import { replaceFile, tryReadText } from "@leaderlab/files";
import { toNodeVariables } from "@leaderlab/lnd-node/node-variables";
import { formatEnvLine, needsEnvEscapes } from "@leaderlab/text";
import type { Spelling } from "../messages/lab-message.ts";
import { addLabId } from "./lab-id.ts";
import { type BitcoindInfo, getDefaultNode, type LabInfo } from "./lab-info.ts";

/** The first line of the text files that a lab writes. A file without it is never replaced. */
export const generatedHeader = "# Written by leaderlab.";

/** Returns the variables in `.env`. Values that are not available are empty. */
export function toEnvironment(
  info: Pick<LabInfo, "id" | "nodes" | "proxy" | "network" | "apiUrl" | "bitcoind">,
): Readonly<Record<string, string>> {
  const node = info.nodes.length > 0 && getDefaultNode(info);
  return {
    ...(node && toNodeVariables({ ...node, network: info.network, pubkey: node.pubkey ?? "" })),
    LEADERLAB_API: info.apiUrl,
    LEADERLAB_LAB_URL: addLabId(info.apiUrl, info.id),
    ...(info.bitcoind && toBitcoindVariables(info.bitcoind)),
  };
}

function toBitcoindVariables({ url, user, password, cookiePath = "" }: BitcoindInfo) {
  const { hostname, port } = new URL(url);
  return {
    BITCOIND_RPC_URL: url,
    BITCOIND_RPC_HOST: hostname,
    BITCOIND_RPC_PORT: port,
    BITCOIND_RPC_USER: user,
    BITCOIND_RPC_PASSWORD: password,
    BITCOIND_COOKIE_PATH: cookiePath,
  };
}

/** Writes `.env`. An unchanged file is left alone, so that file watchers stay quiet. */
export function writeEnvFile(path: string, info: LabInfo): void {
  const text = formatEnvFile(toEnvironment(info));
  if (tryReadText(path, "utf8") !== text) replaceFile(path, text, 0o600);
}

/** Formats variables so that shells, dotenv libraries, Node and Docker Compose read them alike. */
export function formatEnvFile(variables: Readonly<Record<string, string>>): string {
  const lines = Object.entries(variables).map(([name, value]) => formatEnvLine(name, value));
  return [`${generatedHeader} Each start of the lab replaces this file.`, ...lines, ""].join("\n");
}

/** Returns a warning if Node and a shell would read these variables differently. It quotes no value. */
export function findEnvProblem(
  variables: Readonly<Record<string, string>>,
  spell: Spelling,
): string | undefined {
  const names = Object.keys(variables).filter((name) =>
    needsEnvEscapes(name, variables[name] ?? ""),
  );
  if (names.length === 0) return undefined;
  const options = new Set(
    names.map((name) => spell(name.endsWith("_PATH") ? "dir" : "bitcoindAuth")),
  );
  return `\`node --env-file\` and dotenv will misread ${names.join(" and ")} in .env, because only a shell can read an apostrophe together with $, \\, " or a backtick. Load .env in a shell, or choose another ${[...options].join(" and ")}.`;
}
