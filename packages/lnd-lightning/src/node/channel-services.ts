import type { Clock } from "@leaderlab/clock";
import type { ChannelSettings, ResolvedLndConfig } from "@leaderlab/lnd-node";
import { type ChannelBackup, createChannelBackup } from "../backup/channel-backup.ts";
import { type Announcement, firstAnnouncement } from "../channels/announcement.ts";
import { Coins, type CoinsParts } from "../onchain/coins.ts";
import { Sweeper } from "../onchain/sweeper.ts";
import { ChannelAcceptors } from "../opening/channel-acceptors.ts";
import { PsbtFundings } from "../opening/psbt-fundings.ts";

/** A node's services for channels and coins. */
export interface ChannelServices {
  readonly channelSettings: ChannelSettings;
  readonly announcement: Announcement;
  readonly coins: Coins;
  readonly backup: ChannelBackup;
  readonly acceptors: ChannelAcceptors;
  /** This and the next: undefined without a chain. */
  readonly psbtFundings: PsbtFundings | undefined;
  readonly sweeper: Sweeper | undefined;
}

/** What creating them needs. */
export interface ChannelServicesParts extends CoinsParts {
  readonly config: Pick<
    ResolvedLndConfig,
    "alias" | "color" | "externalAddresses" | "channelSettings"
  >;
  readonly clock: Clock;
  /** Aborts when the node must stop. */
  readonly signal: AbortSignal;
}

/** Creates them, before the node joins its ledger. */
export function createChannelServices(parts: ChannelServicesParts): ChannelServices {
  const { config, ledger, identity, keys, clock, random, signal } = parts;
  const { channelSettings } = config;
  const coins = new Coins(parts);
  return {
    channelSettings,
    coins,
    announcement: firstAnnouncement(identity, config, ledger?.nodeOf(identity)),
    backup: createChannelBackup(keys, random, ledger),
    acceptors: new ChannelAcceptors(clock, channelSettings.acceptorTimeoutMs),
    psbtFundings: ledger && new PsbtFundings({ ledger, coins, clock, signal }),
    sweeper: ledger && new Sweeper(ledger, identity),
  };
}
