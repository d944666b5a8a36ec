import { CliError, type CliOptions } from "./cli-options.ts";
import { formatJson } from "./protocol/json.ts";

type Fields = Readonly<Record<string, unknown>>;

/** Returns the text of `-getinfo`. Mirrors: Bitcoin Core ParseGetInfoResult. */
export async function formatInfo(
  call: (method: string, args: readonly string[]) => Promise<unknown>,
  { args, wallet }: CliOptions,
): Promise<string> {
  if (args.length > 0) throw new CliError("error: -getinfo takes no arguments");
  const read = async (method: string) => {
    const fields = (await call(method, [])) as Fields;
    return (name: string) => {
      const value = fields[name];
      return typeof value === "string" ? value : formatJson(value);
    };
  };
  const [chain, network] = [await read("getblockchaininfo"), await read("getnetworkinfo")];
  const lines = [
    `Chain: ${chain("chain")}`,
    `Blocks: ${chain("blocks")}`,
    `Headers: ${chain("headers")}`,
    `Verification progress: ${(Number(chain("verificationprogress")) * 100).toFixed(4)}%`,
    `Difficulty: ${chain("difficulty")}\n`,
    `Network: in ${network("connections_in")}, out ${network("connections_out")}, total ${network("connections")}`,
    `Version: ${network("version")}`,
    `Time offset (s): ${network("timeoffset")}`,
    "Proxies: n/a",
    `Min tx relay fee rate (BTC/kvB): ${network("relayfee")}\n`,
  ];
  if (wallet !== undefined || ((await call("listwallets", [])) as unknown[]).length === 1) {
    const info = await read("getwalletinfo");
    lines.push(
      `Wallet: ${info("walletname") || '""'}`,
      `Keypool size: ${info("keypoolsize")}`,
      `Transaction fee rate (-paytxfee) (BTC/kvB): ${info("paytxfee")}\n`,
      `Balance: ${formatJson(await call("getbalance", []))}\n`,
    );
  }
  return [...lines, "Warnings: (none)"].join("\n");
}
