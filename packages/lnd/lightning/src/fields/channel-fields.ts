import * as lnd from "@leaderlab/proto/lnd";
import { fieldRules } from "./field-rules.ts";

const unsupportedTypes = [
  "commitment_type=SCRIPT_ENFORCED_LEASE",
  "commitment_type=SIMPLE_TAPROOT_OVERLAY",
] as const;
const ignoredByLnd = "lnd ignores it too";
const onlyTxidText = "as in lnd, only `txid_str` is read";
const noAuthProof = "channel announcements are not signed, so no edge has an `auth_proof`";
const readFromBackup = "the channels are read from the backup itself";

/**
 * Unsupported and ignored request fields for channels, peers, the graph and the on-chain wallet.
 */
export const channelFields = [
  ...fieldRules(lnd.lightning, {
    OpenChannel: {
      refused: ["funding_shim.chan_point_shim", ...unsupportedTypes],
      noEffect: {
        node_pubkey_string: "as in lnd, only OpenChannelSync reads it",
        "outpoints.txid_bytes": onlyTxidText,
      },
    },
    OpenChannelSync: {
      refused: unsupportedTypes,
      noEffect: {
        funding_shim: "as in lnd, only OpenChannel uses it",
        "outpoints.txid_bytes": onlyTxidText,
      },
    },
    BatchOpenChannel: { refused: unsupportedTypes.map((type) => `channels.${type}` as const) },
    FundingStateStep: {
      refused: ["shim_register.chan_point_shim"],
      noEffect: { "shim_register.psbt_shim": "fails as in lnd; pass it to OpenChannel" },
    },
    SendCoins: { noEffect: { "outpoints.txid_bytes": onlyTxidText } },
    EstimateFee: { noEffect: { "inputs.txid_bytes": onlyTxidText } },
    UpdateChannelPolicy: {
      noEffect: { create_missing_edge: "no open channel is missing from the graph" },
    },
    SubscribeTransactions: {
      noEffect: {
        start_height: ignoredByLnd,
        end_height: ignoredByLnd,
        account: ignoredByLnd,
        index_offset: ignoredByLnd,
        max_transactions: ignoredByLnd,
        reverse: ignoredByLnd,
      },
    },
    VerifyChanBackup: {
      noEffect: {
        "single_chan_backups.chan_backups.chan_point": readFromBackup,
        "multi_chan_backup.chan_points": readFromBackup,
      },
    },
    RestoreChannelBackups: { noEffect: { "chan_backups.chan_backups.chan_point": readFromBackup } },
    ConnectPeer: { noEffect: { timeout: "a connection succeeds or fails at once" } },
    ListPeers: { noEffect: { latest_error: "peer errors are not recorded" } },
    DescribeGraph: { noEffect: { include_auth_proof: noAuthProof } },
    GetChanInfo: { noEffect: { include_auth_proof: noAuthProof } },
    GetNodeInfo: { noEffect: { include_auth_proof: noAuthProof } },
  }),
  ...fieldRules(lnd.walletKit, {
    DeriveNextKey: { noEffect: { key_finger_print: ignoredByLnd } },
    ListAddresses: {
      noEffect: { show_custom_accounts: "the keys of lnd's key families are not listed" },
    },
  }),
];
