/** Reads from the app's calls which addresses are its own, and what it is sent about the chain. */
import type * as lnd from "@leaderlab/proto/lnd";
import type { Interceptor } from "@leaderlab/rpc";
import { type DepositLog, toRawId } from "../deliveries/deposit-log.ts";

interface MethodRule {
  onRequest?(log: DepositLog, request: never): void;
  onResponse?(log: DepositLog, response: never): void;
  /** Lists the confirmed transactions in a response, as `DepositLog.noteReply` takes them. */
  listConfirmed?(response: never): readonly string[];
}

const listConfirmed = (...transactions: readonly lnd.TransactionInput[]) =>
  transactions.flatMap(({ num_confirmations, tx_hash = "" }) => (num_confirmations ? tx_hash : []));

/** These responses show that coins have arrived, but the lab cannot tell what the app makes of them. */
const indirectRead: MethodRule = {
  onRequest: (log) => log.noteRead("lookup"),
  onResponse: (log) => log.noteIndirectRead(),
};

/** The methods that concern deposits, by name. Lightning and WalletKit both have a ListUnspent. */
const rules: Readonly<Record<string, MethodRule>> = {
  NewAddress: {
    onResponse: (log, { address }: lnd.NewAddressResponse) => log.claim(address),
  },
  NextAddr: {
    onResponse: (log, { addr }: lnd.walletrpc.AddrResponse) => log.claim(addr),
  },
  SubscribeTransactions: {
    onRequest(log) {
      log.noteWatching();
      log.noteSubscription();
    },
    listConfirmed,
  },
  GetTransactions: {
    onRequest(log, { start_height, end_height }: lnd.GetTransactionsRequest) {
      log.noteWatching();
      log.noteRead("list");
      const hasEnd = end_height > 0 && start_height >= 0;
      log.noteRange(hasEnd ? Math.max(start_height, end_height) : undefined);
    },
    listConfirmed: ({ transactions = [] }: lnd.TransactionDetailsInput) =>
      transactions.flatMap((transaction) => listConfirmed(transaction)),
  },
  GetTransaction: { onRequest: (log) => log.noteRead("lookup"), listConfirmed },
  ListUnspent: {
    onRequest(log, { min_confs }: lnd.ListUnspentRequest) {
      log.noteWatching();
      log.noteRead("list");
      log.noteDepth(min_confs);
    },
    listConfirmed: ({ utxos = [] }: lnd.ListUnspentResponseInput) =>
      utxos.flatMap(({ confirmations = 0, outpoint }) =>
        Number(confirmations) > 0 ? (outpoint?.txid_str ?? []) : [],
      ),
  },
  RegisterConfirmationsNtfn: {
    onRequest(log, { txid, num_confs }: lnd.chainrpc.ConfRequest) {
      // A request for one transaction may concern a withdrawal.
      if (txid.every((byte) => byte === 0)) log.noteWatching();
      log.noteSubscription();
      log.noteDepth(num_confs);
    },
    listConfirmed: ({ conf }: lnd.chainrpc.ConfEventInput) =>
      conf?.raw_tx ? [toRawId(conf.raw_tx)] : [],
  },
  WalletBalance: indirectRead,
  ListAddresses: indirectRead,
  GetBlock: indirectRead,
};

/** Whether the responses of a method can reveal a deposit without naming it. */
export const isIndirectRead = (method: string): boolean => rules[method] === indirectRead;

/** Returns the interceptor for a method, or undefined if it does not concern deposits. */
export function observeDeposits(
  method: string,
  getLog: () => DepositLog | undefined,
  afterReply: (onSent: (() => void) | undefined) => void,
): Interceptor | undefined {
  const rule = rules[method];
  if (rule === undefined) return undefined;
  let noteEnd: ReturnType<DepositLog["noteStream"]> | undefined;
  return {
    request(message) {
      const log = getLog();
      if (log) rule.onRequest?.(log, message as never);
      if (method === "SubscribeTransactions") noteEnd = log?.noteStream();
      return "pass";
    },
    response(message) {
      const log = getLog();
      if (log === undefined) return "pass";
      rule.onResponse?.(log, message as never);
      if (log.addresses.size === 0) return "pass";
      for (const id of rule.listConfirmed?.(message as never) ?? []) afterReply(log.noteReply(id));
      return "pass";
    },
    end: (error) => noteEnd?.(error?.code ?? "OK", error?.message ?? ""),
  };
}
