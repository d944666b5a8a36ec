import type { Clock } from "@leaderlab/clock";
import { labClientKey, setupCallKey } from "@leaderlab/lnd-node";
import * as lnd from "@leaderlab/proto/lnd";
import { RpcError } from "@leaderlab/rpc";
import type { RpcClient } from "@leaderlab/rpc/client";
import type { ClusterNode } from "../cluster/cluster-node.ts";

/** Options for `startInvoiceWorkload`. */
export interface InvoiceWorkloadParts {
  readonly clock: Clock;
  /**
   * Returns the node or proxy to call. If it returns undefined, the attempt fails and the client
   * retries in the next period.
   */
  readonly target: () => InvoiceTarget | undefined;
  /** The interval between invoices, in milliseconds. Default: 1000. */
  readonly periodMs?: number;
  /** The request timeout, in milliseconds. Default: 5000. */
  readonly timeoutMs?: number;
  /**
   * Whether to look up an invoice instead of adding one. This still reaches the database, but
   * stores nothing. Default: false.
   */
  readonly isDryRun?: boolean;
  /**
   * Called with the result of each attempt. `hungMs` is the attempt's duration, and is set only if
   * it timed out or took longer than `periodMs`.
   */
  readonly onResult?: (result: AcknowledgedInvoice | FailedInvoice, hungMs?: number) => void;
}

/** A node or proxy that accepts AddInvoice calls. */
export type InvoiceTarget = Pick<ClusterNode, "name" | "macaroon" | "connect">;

/** An invoice that a node acknowledged. It must survive every later failover. */
export interface AcknowledgedInvoice {
  readonly node: string;
  /** The payment hash in hexadecimal. */
  readonly hash: string;
  readonly atMs: number;
}

/** An attempt for which the client got an error. The invoice may still have been stored. */
export interface FailedInvoice {
  /** The node that was called, or null if there was no target. */
  readonly node: string | null;
  readonly reason: string;
  readonly atMs: number;
}

/** A client that adds invoices and records the responses. */
export interface InvoiceWorkload {
  readonly acknowledged: readonly AcknowledgedInvoice[];
  readonly failed: readonly FailedInvoice[];
  /** Whether the client has stopped by itself, which it does after 100,000 attempts. */
  readonly isExhausted: boolean;
  /**
   * Returns the acknowledged invoices that `node` does not have. Rejects with an RpcError if the
   * node cannot be queried.
   */
  missingOn(node: ClusterNode): Promise<readonly AcknowledgedInvoice[]>;
  /** Stops sending invoices. One call may still be in flight. */
  stop(): void;
}

/** The client stops after recording this many invoices. */
export const maxInvoices = 100_000;

/**
 * Starts a client that adds one invoice every `periodMs`, waiting for each response before sending
 * the next request. It connects over the link `client:NAME` or `client:proxy`.
 */
export function startInvoiceWorkload(options: InvoiceWorkloadParts): InvoiceWorkload {
  return new PeriodicInvoices(options, options.isDryRun ? hasInvoice : undefined);
}

/** Starts dry runs that also commit an empty transaction, so they fail if commits are rejected. */
export function startEmptyCommits(options: WorkloadOptions): InvoiceWorkload {
  return new PeriodicInvoices(options, cancelMissingInvoice);
}

type WorkloadOptions = Omit<InvoiceWorkloadParts, "isDryRun">;
type CallOptions = Parameters<RpcClient["unary"]>[2];
/** A call that replaces AddInvoice. It reaches the database, but stores nothing. */
type DryRun = (client: RpcClient, hash: Buffer, options: CallOptions) => Promise<unknown>;

class PeriodicInvoices implements InvoiceWorkload {
  readonly acknowledged: AcknowledgedInvoice[] = [];
  readonly failed: FailedInvoice[] = [];
  readonly #options: WorkloadOptions;
  readonly #dryRun: DryRun | undefined;
  readonly #stopController = new AbortController();

  constructor(options: WorkloadOptions, dryRun: DryRun | undefined) {
    this.#options = options;
    this.#dryRun = dryRun;
    void this.#run();
  }

  get isExhausted(): boolean {
    return this.acknowledged.length + this.failed.length >= maxInvoices;
  }

  /** Runs until `stop` is called. Never rejects. */
  async #run(): Promise<void> {
    const { clock, periodMs = 1000, timeoutMs = 5000, onResult } = this.#options;
    const { signal } = this.#stopController;
    let dueMs = clock.now();
    while (!signal.aborted && !this.isExhausted) {
      const sentMs = clock.now();
      const result = await this.#attempt(timeoutMs);
      const tookMs = result.atMs - sentMs;
      if (!this.#dryRun) {
        if ("reason" in result) this.failed.push(result);
        else this.acknowledged.push(result);
      }
      onResult?.(result, tookMs >= Math.min(periodMs, timeoutMs) ? tookMs : undefined);
      dueMs = Math.max(dueMs + periodMs, clock.now());
      await clock.sleep(dueMs - clock.now(), signal).catch(() => {});
    }
  }

  async missingOn(node: ClusterNode): Promise<readonly AcknowledgedInvoice[]> {
    const client = node.connect();
    const missing: AcknowledgedInvoice[] = [];
    try {
      for (const invoice of this.acknowledged) {
        const r_hash = Buffer.from(invoice.hash, "hex");
        const metadata = { macaroon: node.macaroon, [labClientKey]: "invoices" };
        if (!(await hasInvoice(client, r_hash, { metadata }))) missing.push(invoice);
      }
    } finally {
      client.close();
    }
    return missing;
  }

  stop(): void {
    this.#stopController.abort();
  }

  async #attempt(timeoutMs: number): Promise<AcknowledgedInvoice | FailedInvoice> {
    const { clock, target } = this.#options;
    const node = target();
    if (node === undefined) return { node: null, reason: "no node to call", atMs: clock.now() };
    const timeout = new AbortController();
    const timer = clock.setTimer(timeoutMs, () => timeout.abort());
    let client: RpcClient | undefined;
    try {
      client = node.connect();
      const metadata = { macaroon: node.macaroon, [labClientKey]: "invoices" };
      const callOptions = { metadata, signal: timeout.signal };
      if (this.#dryRun) {
        // Changes to one invoice wait for each other, so each attempt has its own hash.
        const hash = Buffer.alloc(32, `${clock.now()} `);
        const probeMetadata = { ...metadata, [setupCallKey]: "probe" };
        await this.#dryRun(client, hash, { ...callOptions, metadata: probeMetadata });
        return { node: node.name, hash: "", atMs: clock.now() };
      }
      const { AddInvoice } = lnd.lightning.methods;
      const { r_hash } = await client.unary(AddInvoice, { value: "1000" }, callOptions);
      return { node: node.name, hash: Buffer.from(r_hash).toString("hex"), atMs: clock.now() };
    } catch (error) {
      const reason = error instanceof Error ? error.message : String(error);
      return { node: node.name, reason, atMs: clock.now() };
    } finally {
      timer.cancel();
      client?.close();
    }
  }
}

/** Returns true if the node has the invoice. Rejects on any error other than NOT_FOUND. */
async function hasInvoice(
  client: RpcClient,
  r_hash: Buffer,
  options: CallOptions,
): Promise<boolean> {
  try {
    await client.unary(lnd.lightning.methods.LookupInvoice, { r_hash }, options);
    return true;
  } catch (error) {
    if (error instanceof RpcError && error.code === "NOT_FOUND") return false;
    throw error;
  }
}

/** Cancels an invoice that does not exist, which commits a transaction without changes. */
async function cancelMissingInvoice(
  client: RpcClient,
  payment_hash: Buffer,
  options: CallOptions,
): Promise<void> {
  try {
    await client.unary(lnd.invoices.methods.CancelInvoice, { payment_hash }, options);
  } catch (error) {
    if (!(error instanceof RpcError && error.message.includes("unable to locate invoice")))
      throw error;
  }
}

/** Converts the result of an attempt to a timeline event. */
export function toInvoiceEvent(result: AcknowledgedInvoice | FailedInvoice, hungMs?: number) {
  const hungField = hungMs !== undefined && { hungMs: Math.round(hungMs) };
  return "reason" in result
    ? ({ kind: "invoiceFailed", target: result.node, reason: result.reason, ...hungField } as const)
    : ({ kind: "invoiceAdded", target: result.node, ...hungField } as const);
}
