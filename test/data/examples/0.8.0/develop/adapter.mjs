// Connects the tests to the sample wallet. Rewrite the three functions for your own app, in any language.
import { spawn } from "node:child_process";
import { randomUUID } from "node:crypto";
import { once } from "node:events";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

export const settings = {
  /** Failures to accept for now. Each failure prints the entry to add. Its flow still runs. */
  knownFailures: [],
  /** The names of the flows to leave out. */
  skip: [],
  /** The most that your app may keep as its own fees in one flow. */
  feeSats: 0,
  /** Options of startLab, such as `lndVersion`. */
  lab: {},
  /** Options of lab.sweep. Raise `stall` above your app's timeouts. The sample wallet never gives up. */
  sweep: { stall: "1s" },
};

let app;
let exited;
let url;

/** Starts the app, and waits until it serves. It keeps its data in `dir`, which is empty at first. */
export async function start(lab, dir) {
  app = spawn(process.execPath, [fileURLToPath(new URL("wallet.mjs", import.meta.url))], {
    env: { ...process.env, ...lab.env, WALLET_FILE: join(dir, "wallet.json") },
    stdio: ["ignore", "pipe", "inherit"],
  });
  exited = once(app, "exit");
  const [line] = await Promise.race([once(app.stdout, "data"), exited.then(() => [])]);
  if (!line) throw new Error("The app exited while it was starting.");
  url = String(line).trim();
}

/** Kills the app if it runs, and waits for its exit. Behind a wrapper such as npm, kill the whole process group. */
export async function kill() {
  app?.kill("SIGKILL");
  await exited;
}

/** Creates a user with an empty account. */
export async function createUser() {
  const user = randomUUID();
  return {
    /** Returns an invoice whose payment is credited to the user. With 0 sat, it has no amount. */
    deposit: async (sats, { expirySeconds } = {}) =>
      (await post("/deposit", { user, sats, expirySeconds })).invoice,
    /** Pays an invoice, and throws unless it was paid. `sats` is for an invoice without an amount. */
    withdraw: (invoice, { sats } = {}) => post("/withdraw", { user, invoice, sats }),
    /** Returns the satoshis that the user can spend. */
    balance: async () => (await post("/balance", { user })).sats,
    /** Optional. Returns the satoshis that stay reserved until a person has checked a payment. */
    underReview: async () => (await post("/balance", { user })).reviewSats,
  };
}

async function post(path, body) {
  const signal = AbortSignal.timeout(30_000);
  const response = await fetch(url + path, { method: "POST", body: JSON.stringify(body), signal });
  if (!response.ok) throw new Error(await response.text());
  return response.json();
}
