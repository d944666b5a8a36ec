// Connects the tests to the sample wallet. Rewrite the three functions for your own app, in any language.
import { spawn } from "node:child_process";
import { randomUUID } from "node:crypto";
import { once } from "node:events";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

export const settings = {
  /** The names of the flows to leave out, such as "overpaid deposit" if your app keeps the excess. */
  skip: [],
  /** How far your app's own fees and rounding may move the balances in one flow. */
  feeSats: 0,
  /** Options of startLab, such as `lndVersion`. */
  lab: {},
  /** Options of lab.sweep. `stall` must be longer than your app's longest timeout. */
  sweep: { stall: "3s" },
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
    /** Returns an invoice whose payment is credited to the user. */
    deposit: async (sats) => (await post("/deposit", { user, sats })).invoice,
    /** Pays an invoice, and waits for the outcome. It throws unless the invoice was paid. */
    withdraw: (invoice) => post("/withdraw", { user, invoice }),
    /** Returns the satoshis that the user can spend. */
    balance: async () => (await post("/balance", { user })).sats,
  };
}

async function post(path, body) {
  const signal = AbortSignal.timeout(30_000);
  const response = await fetch(url + path, { method: "POST", body: JSON.stringify(body), signal });
  if (!response.ok) throw new Error(await response.text());
  return response.json();
}
