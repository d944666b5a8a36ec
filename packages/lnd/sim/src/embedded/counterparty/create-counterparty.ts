import { LinkedAbortController, parseDuration, type Timer } from "@leaderlab/clock";
import { createRealClock } from "@leaderlab/clock/real";
import { maxGraceMs } from "@leaderlab/lnd-lightning";
import { checkOptions, type WithDurations } from "@leaderlab/options";
import { dropRepeats } from "../call-failures.ts";
import { maxLoggedCalls } from "../call-log.ts";
import { isLabRefusal } from "../channel-network.ts";
import { judgeEvents } from "../status/judge-events.ts";
import { invalidArgument, parseFailure, requireInteger, requireString } from "./arguments.ts";
import { collectPayment } from "./collect-payment.ts";
import type { CallFilter, Counterparty, InvoiceOptions, PeerStatus } from "./counterparty.ts";
import { CounterpartyError, interrupted, unavailable, unsupported } from "./errors.ts";
import { createChainOperations } from "./lab-chain.ts";
import { LabInvoices } from "./lab-invoices.ts";
import type { LnurlDeps } from "./lnurl/lnurl-service.ts";
import { parseLnurl } from "./lnurl/parse-lnurl.ts";
import { payLnurl } from "./lnurl/pay-lnurl.ts";
import { redeemLnurl } from "./lnurl/redeem-lnurl.ts";
import { waitForDeliveries } from "./missed-events.ts";
import { type CounterpartyDeps, NodeDirectory, timeoutMs } from "./node-directory.ts";
import { pay } from "./pay-invoice.ts";

/** The option names of each method that has options. */
const optionNames = {
  pay: {
    from: true,
    satoshis: true,
    amountMsat: true,
    customRecords: true,
    quantity: true,
    note: true,
    wait: true,
    collect: true,
  },
  createInvoice: {
    satoshis: true,
    amountMsat: true,
    routingFeeSat: true,
    routingFeeMsat: true,
    memo: true,
    descriptionHash: true,
    outcome: true,
    payee: true,
    expirySeconds: true,
  },
  mine: { address: true, exclude: true },
  fund: { confirmed: true, outputs: true },
  calls: { method: true, node: true, failed: true, limit: true },
} as const;

/** What to check when an operation times out, if there is something more specific than `default`. */
const timeoutHints: Readonly<Record<string, string>> = {
  pay: "the payment may still be in flight, so look up the invoice before you pay it again",
  "pay with wait": "look up the invoice if a node has served meanwhile",
  collectPayment: "a hold invoice has to be settled first, and its node has to be running",
  settleInvoice: "the invoice has to be paid first, and every node on the route has to be running",
  default:
    "check that a node is SERVER_ACTIVE, and that none is paused or cut off from its database",
};

/** Longer than lnd's default TTL of 90 s, so that `pay` with `wait` outlasts a failover. */
export const payWithWaitTimeoutMs = 110_000;

/** The timeouts of the operations that wait for a failover. */
const longTimeoutsMs: Readonly<Record<string, number>> = {
  "pay with wait": payWithWaitTimeoutMs,
  missedEvents: timeoutMs + maxGraceMs,
};

const readingOperations = ["lookupInvoice", "createInvoice", "missedEvents"];

/** Creates the counterparty of a lab. This is the one implementation behind every interface. */
export function createCounterparty(source: CounterpartyDeps | NodeDirectory): Counterparty {
  const directory = source instanceof NodeDirectory ? source : new NodeDirectory(source);
  const invoices = new LabInvoices(directory);
  const chain = (signal: AbortSignal) => createChainOperations(directory, signal);
  const run = <T>(name: string, work: (signal: AbortSignal) => Promise<T>, options?: object) =>
    runOperation(name, directory.deps, async (signal) => {
      if (options !== undefined) {
        checkOptions<object>(name, options, optionNames[name as keyof typeof optionNames]);
      }
      return work(signal);
    });
  const readDeliveries = () =>
    run("missedEvents", (signal) => waitForDeliveries(directory, signal));
  const eventVerdict = async () =>
    judgeEvents(await readDeliveries(), directory.deps.real?.describeUnknowns());
  const wallet: Counterparty = {
    async pay(target, options = {}) {
      checkOptions("pay", options, optionNames.pay);
      // `pay` refuses custom records on anything but a keysend.
      if (options.customRecords === undefined && parseLnurl(target) !== undefined)
        return runLnurl("pay", wallet, directory.deps, (deps) => payLnurl(target, options, deps));
      const name = options.wait === true ? "pay with wait" : "pay";
      return run(name, (signal) => pay(target, options, directory, signal));
    },
    collectPayment: (invoice, outcome = "all") =>
      run("collectPayment", (signal) => collectPayment(invoice, outcome, directory, signal)),
    async redeem(lnurl, options = {}) {
      checkOptions("redeem", options, optionNames.createInvoice);
      return runLnurl("redeem", wallet, directory.deps, (deps) =>
        redeemLnurl(lnurl, options, deps),
      );
    },
    createInvoice: (options = {}) =>
      run("createInvoice", (signal) => invoices.create(withExpiry(options), signal), options),
    lookupInvoice: (invoice) => run("lookupInvoice", (signal) => invoices.lookup(invoice, signal)),
    settleInvoice: (invoice) => run("settleInvoice", (signal) => invoices.settle(invoice, signal)),
    cancelInvoice: (invoice) =>
      run("cancelInvoice", (signal) => invoices.cancel("cancel", invoice, signal)),
    expireInvoice: (invoice) =>
      run("expireInvoice", (signal) => invoices.cancel("expire", invoice, signal)),
    failNextPayment: async (reason) => failNextPayment(reason, directory.deps),
    mine: (blocks, options = {}) =>
      run("mine", (signal) => chain(signal).mine(blocks, options), options),
    fund: (to, satoshis, options = {}) =>
      run("fund", (signal) => chain(signal).fund(to, satoshis, options), options),
    replaceTransaction: (txid, how) =>
      run("replaceTransaction", (signal) => chain(signal).replaceTransaction(txid, how)),
    reorg: (depth, outcome) => run("reorg", (signal) => chain(signal).reorg(depth, outcome)),
    setFeeRate: (satPerVbyte) =>
      run("setFeeRate", (signal) => chain(signal).setFeeRate(satPerVbyte)),
    stopPeer: (name) => run("stopPeer", (signal) => controlPeer("stop", name, directory, signal)),
    startPeer: (name) =>
      run("startPeer", (signal) => controlPeer("start", name, directory, signal)),
    async calls(filter = {}) {
      checkOptions("calls", filter, optionNames.calls);
      return listCalls(filter, directory);
    },
    missedEvents: async () => (await readDeliveries()).missed,
    eventVerdict,
    async assertNoMissedEvents() {
      const { status, message } = await eventVerdict();
      if (status !== "pass") throw new CounterpartyError("conflict", message);
      return message;
    },
  };
  return wallet;
}

const createStoppedError = (name: string) =>
  new CounterpartyError("conflict", `${name}: the lab was stopped`, { code: "LAB_STOPPED" });

/** Runs an exchange with the app, each of whose steps has its own timeout. */
async function runLnurl<T>(
  name: string,
  wallet: Counterparty,
  { signal }: CounterpartyDeps,
  work: (deps: LnurlDeps) => Promise<T>,
): Promise<T> {
  try {
    signal.throwIfAborted();
    return await work({ wallet, clock: createRealClock(), signal });
  } catch (error) {
    throw signal.aborted ? createStoppedError(name) : error;
  }
}

/** Converts an expiry such as "1h" to seconds. Other values are left for `create` to validate. */
function withExpiry({ expirySeconds, ...options }: WithDurations<InvoiceOptions>): InvoiceOptions {
  const ms = typeof expirySeconds === "string" ? parseDuration(expirySeconds) : undefined;
  return { ...options, expirySeconds: ms === undefined ? (expirySeconds as number) : ms / 1000 };
}

/** Makes the next payment on the lab's network fail or get stuck. */
export function failNextPayment(
  reason: string | undefined,
  { lightning: { failures }, real }: Pick<CounterpartyDeps, "lightning" | "real">,
): { readonly code: string } {
  const code = parseFailure(reason ?? "no_route");
  if (real && code !== "IN_FLIGHT" && code !== "FAILURE_REASON_NO_ROUTE")
    throw unsupported(`make a payment fail with ${code}`, "It has no_route and stuck.");
  failures.next = code === "IN_FLIGHT" ? undefined : code;
  failures.stuck.isArmed = code === "IN_FLIGHT";
  return { code };
}

/** Runs an operation with a timeout, and turns a node's refusal into a `CounterpartyError`. */
async function runOperation<T>(
  name: string,
  deps: CounterpartyDeps,
  work: (signal: AbortSignal) => Promise<T>,
): Promise<T> {
  if (deps.signal.aborted) throw createStoppedError(name);
  const done = new LinkedAbortController(deps.signal);
  let timer: Timer | undefined;
  const result = new Promise<T>((resolve, reject) => {
    const limitMs = longTimeoutsMs[name] ?? timeoutMs;
    timer = deps.timeoutClock.setTimer(limitMs, () => {
      const obstacle = deps.findObstacle?.();
      const hint = timeoutHints[name] ?? (obstacle === undefined && timeoutHints["default"]);
      const guess = name === "pay" && !obstacle && "if a channel was force closed, mine 6 blocks";
      const parts = [`no result within ${limitMs / 1000} s`, obstacle, hint, guess];
      reject(interrupted(unavailable(parts.filter(Boolean).join("; "))));
    });
    done.signal.addEventListener(
      "abort",
      () => deps.signal.aborted && reject(createStoppedError(name)),
    );
    work(done.signal).then(resolve, reject);
  });
  try {
    const value = await (deps.finish?.(result, name) ?? result);
    await deps.lightning.save?.();
    // `status` is synchronous, so it shows the result only if the lab has read it by then.
    if (deps.real && !readingOperations.includes(name)) await deps.real.refresh();
    return value;
  } catch (error) {
    if (deps.signal.aborted && !(error instanceof CounterpartyError))
      throw createStoppedError(name);
    throw isLabRefusal(error)
      ? new CounterpartyError("invalid", error.message, { cause: error })
      : error;
  } finally {
    timer?.cancel();
    done.abort();
  }
}

async function controlPeer(
  action: "stop" | "start",
  name: string,
  directory: NodeDirectory,
  signal: AbortSignal,
): Promise<PeerStatus> {
  const node = directory.node("name", name);
  if (node.control === undefined) {
    throw new CounterpartyError("invalid", `${name} is not a peer; ${action} it as a node instead`);
  }
  // Learn the key while the peer can still be asked, so that later failures can name the peer.
  await directory.identify(node, signal);
  await node.control[action]();
  return { name: node.name, isRunning: action === "start" };
}

function listCalls(
  { method, node, failed = false, limit = 100 }: CallFilter,
  directory: NodeDirectory,
) {
  requireInteger("limit", limit, 1, maxLoggedCalls);
  if (method !== undefined) requireString("method", method);
  if (typeof failed !== "boolean") throw invalidArgument("failed", failed, "true or false");
  const wallet = node === undefined ? undefined : directory.node("node", node);
  // A cluster's name selects all of its nodes.
  const names = wallet?.name === node ? [node, ...(wallet?.aliases ?? [])] : [node];
  const calls = directory.deps
    .calls()
    .filter(
      (call) =>
        method === undefined ||
        `.${call.method.toLowerCase()}`.endsWith(`.${method.toLowerCase()}`),
    )
    .filter((call) => node === undefined || names.includes(call.node))
    .filter((call) => !failed || call.failure !== undefined);
  return failed ? dropRepeats(calls, limit) : calls.sort((a, b) => a.id - b.id).slice(-limit);
}
