import type { Clock } from "@leaderlab/clock";
import type { Channel } from "@leaderlab/ledger";
import type { ChannelSettings, LndConfig } from "@leaderlab/lnd-node";
import { type ChannelBackup, createChannelBackup } from "../backup/channel-backup.ts";
import { type Announcement, initialAnnouncement } from "../channels/announcement.ts";
import type { InvoiceCollector } from "../invoices/invoice-collector.ts";
import { TxNotifier } from "../notifier/tx-notifier.ts";
import { Coins, type CoinsDeps } from "../onchain/coins.ts";
import { ChannelAcceptors } from "../opening/channel-acceptors.ts";
import { PsbtFundings } from "../opening/psbt-fundings.ts";
import { Reservations } from "../opening/reservations.ts";
import { createUpfrontScriptSource, type UpfrontScriptSource } from "../opening/upfront-script.ts";
import { Lag } from "../streams/lag.ts";
import type { PeerConnections } from "./peer-connections.ts";

/** A node's services for channels and coins. */
export interface ChannelServices {
  readonly channelSettings: ChannelSettings;
  readonly announcement: Announcement;
  /** How often each peer has connected or disconnected, and when last, in Unix milliseconds. */
  readonly flaps: Map<string, { readonly count: number; readonly lastUnixMs: number }>;
  readonly coins: Coins;
  /** Undefined if the node has no ledger. */
  readonly notifier: TxNotifier | undefined;
  /** Undefined unless the node has `--sim.lag`. */
  readonly lag: Lag | undefined;
  readonly backup: ChannelBackup;
  readonly acceptors: ChannelAcceptors;
  readonly reservations: Reservations;
  readonly getUpfrontScript: UpfrontScriptSource;
  /** Undefined if the node has no ledger. */
  readonly psbtFundings: PsbtFundings | undefined;
}

/** The dependencies of `createChannelServices`. */
export interface ChannelServicesDeps extends CoinsDeps {
  readonly config: Pick<
    LndConfig,
    "alias" | "color" | "externalAddresses" | "channelSettings" | "lag" | "features"
  >;
  readonly clock: Clock;
  /** Aborts when the node shuts down. */
  readonly signal: AbortSignal;
}

/** Creates the channel and coin services. Call it before the node joins its ledger. */
export function createChannelServices(deps: ChannelServicesDeps): ChannelServices {
  const { config, ledger, identity, keys, clock, random, signal } = deps;
  const { channelSettings } = config;
  const lag = config.lag && new Lag({ ...deps, config: config.lag, alias: config.alias });
  const coins = new Coins({ ...deps, lag });
  const reservations = new Reservations();
  return {
    channelSettings,
    flaps: new Map(),
    coins,
    notifier: ledger && new TxNotifier(ledger, identity, deps.release),
    lag,
    announcement: initialAnnouncement(identity, config, ledger?.nodeOf(identity)),
    backup: createChannelBackup(keys, random, ledger),
    acceptors: new ChannelAcceptors(clock, channelSettings.acceptorTimeoutMs),
    psbtFundings: ledger && new PsbtFundings({ ledger, coins, reservations, clock, signal }),
    reservations,
    getUpfrontScript: createUpfrontScriptSource(channelSettings, deps),
  };
}

/** Returns a node's channels as it reports them, which may lag behind the ledger. */
export function listReportedChannels({
  ledger,
  identity,
  lag,
  connections,
  collector,
}: Pick<ChannelServicesDeps, "ledger" | "identity"> &
  Pick<ChannelServices, "lag"> & {
    readonly connections: PeerConnections | undefined;
    readonly collector: Pick<InvoiceCollector, "reports">;
  }): readonly Channel[] {
  return (ledger?.channelsOf(identity) ?? []).map((channel) =>
    channel.isActive && !connections?.has(channel.peerOf(identity))
      ? Object.assign(channel.snapshot(), { isActive: false })
      : collector.reports.view(lag?.view(channel) ?? channel),
  );
}
