import type { Channel } from "@leaderlab/ledger";
import { LndError, readHex, rethrowAs, until, wrapError } from "@leaderlab/lnd-node";
import type * as lnd from "@leaderlab/proto/lnd";
import { pendingUpdate } from "../../chain/channel-point.ts";
import { describeScript } from "../../chain/script.ts";
import { toChannelPointMessage } from "../../channels/describe-channel.ts";
import type { NodeServices } from "../../node/node-services.ts";
import { type OnChainServices, requireLedger } from "../../node/on-chain.ts";
import {
  readCoinSelection,
  readLabel,
  readPsbt,
  rejectSatPerByte,
} from "../../onchain/read-spending.ts";
import { setupCallKey } from "../../versions/api-usage.ts";
import { type HandlerDeps, type LightningHandlers, requireStarted } from "../handler-deps.ts";
import { negotiateForPsbt, openBatch, openFromWallet } from "./open-channels.ts";
import { pendingIdBytes, readOpenRequest } from "./read-open-request.ts";

/** Returns the handlers that open channels. */
export function openingHandlers(deps: HandlerDeps): LightningHandlers {
  return {
    async OpenChannelSync(request, call) {
      const services = requireSynced(deps);
      rejectSatPerByte(request);
      if (request.funding_shim && request.fund_max) throw new LndError("shimAndFundMax");
      const node_pubkey =
        request.node_pubkey.length > 0 ? request.node_pubkey : readHex(request.node_pubkey_string);
      const isSetup = call.metadata(setupCallKey).length > 0;
      return toChannelPointMessage(
        await openSingle(services, { ...request, node_pubkey }, "OpenChannelSync", isSetup),
      );
    },
    async *OpenChannel(request, call) {
      const services = requireSynced(deps);
      rejectSatPerByte(request);
      const shim = request.funding_shim?.psbt_shim;
      const channel =
        shim === undefined
          ? await openSingle(services, request, "OpenChannel")
          : yield* openFromPsbt(requireLedger(services, "OpenChannel"), request, shim);
      const pending_chan_id = Buffer.from(channel.terms.pendingId, "hex");
      yield { chan_pending: pendingUpdate(channel.terms.point), pending_chan_id };
      const hasChannelId = () => channel.id !== "0";
      if (await until(services.streams.channels, hasChannelId, call.signal)) {
        yield { chan_open: { channel_point: toChannelPointMessage(channel) }, pending_chan_id };
      }
    },
    async BatchOpenChannel(request) {
      const services = requireSynced(deps);
      if (request.channels.length === 0) throw new LndError("emptyBatch");
      const channels = await openBatchRequest(
        requireLedger(services, "BatchOpenChannel"),
        request,
      ).catch(rethrowAs("batchFailed"));
      return { pending_channels: channels.map(({ terms }) => pendingUpdate(terms.point)) };
    },
    async FundingStateStep({ shim_register, shim_cancel, psbt_verify, psbt_finalize }) {
      const { psbtFundings } = requireLedger(deps.getServices(), "FundingStateStep");
      if (shim_register?.psbt_shim) throw new LndError("psbtShimRegistered");
      if (shim_cancel) psbtFundings.cancel(shim_cancel);
      if (psbt_verify) await psbtFundings.verify(psbt_verify);
      if (psbt_finalize) psbtFundings.finalize(psbt_finalize);
      return {};
    },
    ChannelAcceptor: (responses, call) =>
      deps.getServices().acceptors.serve(responses, call.signal),
  };
}

function openSingle(
  services: NodeServices,
  request: lnd.OpenChannelRequest,
  name: "OpenChannel" | "OpenChannelSync",
  isSetup = false,
): Promise<Channel> {
  const fields = { ...request, pending_chan_id: Buffer.alloc(0) };
  const requested = { ...readOpenRequest(fields, services, name === "OpenChannelSync"), isSetup };
  if (request.fund_max && requested.capacity !== 0n) throw new LndError("amountAndFundMax");
  return openFromWallet(
    requireLedger(services, name),
    requested,
    readCoinSelection(request, services),
  );
}

async function openBatchRequest(
  services: OnChainServices,
  request: lnd.BatchOpenChannelRequest,
): Promise<readonly Channel[]> {
  const label = readLabel(request.label);
  const requested = request.channels.map((channel, index) => {
    const id = channel.pending_chan_id;
    if (![0, pendingIdBytes].includes(id.length))
      throw new LndError("batchPendingId", id.toString("hex"));
    try {
      return readOpenRequest(channel, services);
    } catch (error) {
      throw error instanceof LndError ? new LndError("batchChannel", index, error.message) : error;
    }
  });
  return openBatch(services, requested, readCoinSelection(request, services), label);
}

/**
 * Sends the client a PSBT to fund, and returns the channel once the client has completed the
 * funding with FundingStateStep.
 */
async function* openFromPsbt(
  services: OnChainServices,
  request: lnd.OpenChannelRequest,
  shim: lnd.PsbtShim,
): AsyncGenerator<lnd.OpenStatusUpdateInput, Channel> {
  const { ledger, network, psbtFundings } = services;
  const { pending_chan_id, base_psbt, no_publish } = shim;
  if (request.fund_max) throw new LndError("shimAndFundMax");
  const requested = readOpenRequest({ ...request, pending_chan_id }, services);
  if (pending_chan_id.length !== pendingIdBytes) throw new LndError("noPendingId");
  const feeOptions = [request.sat_per_byte, request.sat_per_vbyte, request.target_conf];
  const setsFee = feeOptions.some(Number);
  if (setsFee) throw new LndError("feeWithPsbt");
  if (base_psbt.length > 0) wrapError("basePsbt", () => readPsbt(base_psbt, ledger));
  const agreement = await negotiateForPsbt(services, requested);
  const { output } = agreement;
  const psbt = wrapError("basePsbt", () =>
    ledger.psbt.create({ inputs: [], outputs: [output] }, base_psbt),
  );
  const channel = psbtFundings.begin(agreement, no_publish);
  yield {
    pending_chan_id: Buffer.from(requested.pendingId, "hex"),
    psbt_fund: {
      funding_address: describeScript(output.script, network).address,
      funding_amount: String(output.amount),
      psbt,
    },
  };
  return channel;
}

/** Returns the node's services once it may open channels. Mirrors: lnd rpcserver canOpenChannel. */
function requireSynced(deps: HandlerDeps): NodeServices {
  const services = requireStarted(deps);
  const isBehindChain = services.lag?.syncedHeight !== undefined;
  if (isBehindChain) throw new LndError("walletNotSynced");
  return services;
}
