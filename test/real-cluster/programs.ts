import { execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { fenceSql } from "../harness/fenced-postgres.ts";
import { parts } from "../harness/required-part.ts";
import { watchdogScript } from "./guarded-process.ts";

/** Programs that you install yourself. Environment variables override the lookup on the PATH. */
export const programs = {
  lnd: process.env["LEADERLAB_REAL_LND"] ?? "lnd",
  lncli: process.env["LEADERLAB_REAL_LNCLI"] ?? "lncli",
  lndinit: process.env["LEADERLAB_LNDINIT"] ?? "lndinit",
  bitcoind: process.env["LEADERLAB_REAL_BITCOIND"] ?? "bitcoind",
  bitcoinCli: process.env["LEADERLAB_REAL_BITCOIN_CLI"] ?? "bitcoin-cli",
  btcd: process.env["LEADERLAB_BTCD"] ?? "btcd",
  ldkPeer: process.env["LEADERLAB_LDK_PEER"] ?? "ldk-peer",
};

const hash = (code: string) => createHash("sha256").update(code.trim()).digest("hex").slice(0, 12);

const read = (program: string, flag = "--version") =>
  /\d+\.\d+\S*/.exec(execFileSync(program, [flag], { encoding: "utf8" }))?.[0];

export const readLndVersion = (program: string) => read(program);

/** Returns the release of the lnd under test, such as `0.22.0`. Throws if lnd cannot be run. */
export const readRealRelease = () => read(programs.lnd)?.replace(/-.*/, "");

export const walletScript = fileURLToPath(
  new URL("../../examples/develop/wallet.mjs", import.meta.url),
);

/** Hashes the sample wallet without its comments. */
export function hashWallet(): string {
  return hash(readFileSync(walletScript, "utf8").replace(/\s*(?<!\S)(\/\/ .*|\/\*\*.*\*\/)/g, ""));
}

/** Returns the versions that a recording of the sample wallet names. */
export function readWalletVersions() {
  return {
    lnd: read(programs.lnd),
    postgres: read(parts.postgres.program),
    "wallet.mjs": hashWallet(),
  };
}

/** Returns the versions that a recording of a lost chain backend names. */
export function readBackendVersions() {
  const bitcoind = execFileSync(programs.bitcoind, ["-version", "-nosettings"], {
    encoding: "utf8",
  });
  return { lnd: read(programs.lnd), bitcoind: bitcoind.split("\n")[0] };
}

/** Hashes the two safeguards without their comments. */
export function hashSafeguards(script = watchdogScript) {
  return {
    "fence.sql": hash(fenceSql.replace(/\s*--.*/g, "")),
    "watchdog.sh": hash(readFileSync(script, "utf8").replace(/\s*(?<!\S)# .*/g, "")),
  };
}

/** Returns the versions that a recording of the cluster names. */
export function readVersions(script: string) {
  return {
    lnd: read(programs.lnd),
    etcd: read(parts.etcd.program),
    etcdctl: read(parts.etcdctl.program, "version"),
    postgres: read(parts.postgres.program),
    ...hashSafeguards(script),
  };
}
