import { callsCommand } from "./calls-command.ts";
import {
  fundCommand,
  mineCommand,
  reorgCommand,
  replaceTransactionCommand,
  setFeeRateCommand,
} from "./chain-commands.ts";
import { faultsCommand, healCommand } from "./fault-commands.ts";
import { invariantsCommand } from "./invariants-command.ts";
import {
  addPeerCommand,
  closeChannelCommand,
  openChannelCommand,
  removePeerCommand,
  setNodeCommand,
} from "./network-commands.ts";
import { createNodeCommand } from "./node-command.ts";
import {
  collectPaymentCommand,
  createInvoiceActionCommand,
  createInvoiceCommand,
  failNextPaymentCommand,
  payCommand,
} from "./payment-commands.ts";
import { failAtCommand, pointsCommand } from "./point-commands.ts";
import { downCommand, statusCommand } from "./status-commands.ts";
import { timeCommand } from "./time-command.ts";
import { withholdRepliesCommand } from "./withhold-replies-command.ts";

/** The commands that control a running lab, by name. */
export const labCommands = {
  kill: createNodeCommand(
    "kill",
    "Kills a node, like kill -9. It cannot resign, so without up --handover its lease has to expire.",
  ),
  stop: createNodeCommand(
    "stop",
    "Stops a node gracefully, like SIGTERM. The lab keeps running; `leaderlab down` stops all of it. In a cluster, a leader resigns, and a standby's key stays until its lease expires. With up --handover, the watchdog kills a serving node instead, and revokes any node's lease.\n\nNODE may also be a peer, whose channels become inactive. Or it may be etcd, or one member such as etcd-1, which stops abruptly and keeps its data. Or it may be bitcoind, so that your node loses its chain backend. Or it may be postgres, in a lab with --db postgres, which ends every session and keeps its data.",
  ),
  start: createNodeCommand(
    "start",
    "Starts a stopped node. It joins the back of the election queue.\n\nNODE may also be a peer, bitcoind, postgres, a member such as etcd-1, or etcd. An etcd restart or leader change restores every lease's full TTL.",
  ),
  restart: createNodeCommand("restart", "Restarts a running or stopped node."),
  pause: createNodeCommand("pause", "Pauses a node's process, like SIGSTOP."),
  resume: createNodeCommand("resume", "Resumes a paused node, like SIGCONT."),
  // Its flags come from the schemas of the faults, which take as long to load as all the rest.
  fault: async () => (await import("./inject-command.ts")).faultCommand,
  faults: faultsCommand,
  heal: healCommand,
  points: pointsCommand,
  "fail-at": failAtCommand,
  "withhold-replies": withholdRepliesCommand,
  invariants: invariantsCommand,
  time: timeCommand,
  mine: mineCommand,
  fund: fundCommand,
  "replace-tx": replaceTransactionCommand,
  reorg: reorgCommand,
  "set-fee-rate": setFeeRateCommand,
  pay: payCommand,
  "create-invoice": createInvoiceCommand,
  "lookup-invoice": createInvoiceActionCommand(
    "lookup",
    "Decodes an invoice, and prints its state: open, held, settled, canceled or expired.",
  ),
  "settle-invoice": createInvoiceActionCommand(
    "settle",
    "Settles an invoice from `create-invoice --outcome hold`. It waits for the payment to arrive. After `fail-next-payment stuck`, it lets that payment through; INVOICE may then be its hash, as it is for a keysend that a node holds.",
  ),
  "cancel-invoice": createInvoiceActionCommand(
    "cancel",
    "Cancels an open or held invoice. A held or stuck payment fails. With the hash of a stuck payment as INVOICE, only the payment fails, and the invoice stays open.",
  ),
  "expire-invoice": createInvoiceActionCommand(
    "expire",
    "Expires an open invoice now, without moving the lab's clock.",
  ),
  "collect-payment": collectPaymentCommand,
  "fail-next-payment": failNextPaymentCommand,
  calls: callsCommand,
  status: statusCommand,
  down: downCommand,
  "add-peer": addPeerCommand,
  "remove-peer": removePeerCommand,
  "set-node": setNodeCommand,
  "open-channel": openChannelCommand,
  "close-channel": closeChannelCommand,
} as const;

export type LabCommandName = keyof typeof labCommands;
