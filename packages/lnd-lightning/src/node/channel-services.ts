import type { Clock } from "@leaderlab/clock";
import type { ChannelSettings, ResolvedLndConfig } from "@leaderlab/lnd-node";
import { type ChannelBackup, createChannelBackup } from "../backup/channel-backup.ts";
import { type Announcement, initialAnnouncement } from "../channels/announcement.ts";
import { Coins, type CoinsDeps } from "../onchain/coins.ts";
import { ChannelAcceptors } from "../opening/channel-acceptors.ts";
import { PsbtFundings } from "../opening/psbt-fundings.ts";
import { Reservations } from "../opening/reservations.ts";

/** A node's services for channels and coins. */
export interface ChannelServices {
  readonly channelSettings: ChannelSettings;
  readonly announcement: Announcement;
  readonly coins: Coins;
  readonly backup: ChannelBackup;
  readonly acceptors: ChannelAcceptors;
  readonly reservations: Reservations;
  /** Undefined if the node has no ledger. */
  readonly psbtFundings: PsbtFundings | undefined;
}

/** The dependencies of `createChannelServices`. */
export interface ChannelServicesDeps extends CoinsDeps {
  readonly config: Pick<
    ResolvedLndConfig,
    "alias" | "color" | "externalAddresses" | "channelSettings"
  >;
  readonly clock: Clock;
  /** Aborts when the node shuts down. */
  readonly signal: AbortSignal;
}

/** Creates the channel and coin services. Call it before the node joins its ledger. */
export function createChannelServices(deps: ChannelServicesDeps): ChannelServices {
  const { config, ledger, identity, keys, clock, random, signal } = deps;
  const { channelSettings } = config;
  const coins = new Coins(deps);
  const reservations = new Reservations();
  return {
    channelSettings,
    coins,
    announcement: initialAnnouncement(identity, config, ledger?.nodeOf(identity)),
    backup: createChannelBackup(keys, random, ledger),
    acceptors: new ChannelAcceptors(clock, channelSettings.acceptorTimeoutMs),
    psbtFundings: ledger && new PsbtFundings({ ledger, coins, reservations, clock, signal }),
    reservations,
  };
}
