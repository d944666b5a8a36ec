import { defaultRoutingConfig, LndError } from "@leaderlab/lnd-node";
import type * as lnd from "@leaderlab/proto/lnd";
import type { Handlers } from "@leaderlab/rpc";
import { findDisallowedCharacter } from "../encoding/bolt-text.ts";
import type { NodeServices } from "../node/node-services.ts";
import { decodeOffer } from "../offers/decode-offer.ts";
import { type EncodedOffer, encodeOffer, getChainHash } from "../offers/offer.ts";
import { buildOfferPaths, readPathLimits } from "../offers/offer-paths.ts";
import type { OfferStore } from "../offers/offer-store.ts";
import type { HandlerDeps } from "./handler-deps.ts";

const maxOfferLength = 2 * 1024 * 1024;
const defaultPageSize = 100;

/** Creates the handlers for BOLT 12 offers. All but DecodeOffer need `--protocol.bolt12-offers`. */
export function createOfferHandlers({
  getServices,
}: HandlerDeps): Handlers<lnd.invoicesrpc.InvoicesService> {
  const getStore = (): OfferStore => {
    const { offers } = getServices();
    if (offers === undefined) throw new LndError("offersDisabled");
    return offers;
  };
  const setDisabled = async (hash: Buffer, isDisabled: boolean) => {
    if (hash.length !== 32) throw new LndError("offerHashLength");
    await getStore().setDisabled(hash.toString("hex"), isDisabled);
    return {};
  };
  const decode = (text: string, reason: "offerUndecodable" | "createdOfferUndecodable") => {
    const { network, clock } = getServices();
    try {
      return decodeOffer(text, network.name, clock.unixNow());
    } catch (error) {
      throw new LndError(reason, (error as Error).message);
    }
  };
  return {
    async CreateOffer(request) {
      const store = getStore();
      const { text, hash } = decode(
        draftOffer(request, getServices()).text,
        "createdOfferUndecodable",
      );
      const createdUnix = Math.floor(getServices().clock.unixNow() / 1000);
      await store.add({ hash: hash.toString("hex"), text, createdUnix });
      return { offer: text, offer_hash: hash };
    },
    DecodeOffer({ offer }) {
      if (Buffer.byteLength(offer) > maxOfferLength) throw new LndError("offerTooLarge");
      return describeOffer(decode(offer, "offerUndecodable"));
    },
    async ListOffers({ index_offset, num_max_offers }) {
      const page = await getStore().list(Number(index_offset), num_max_offers || defaultPageSize);
      return {
        offers: page.map(({ index, text, hash, isDisabled, createdUnix }) => ({
          index,
          offer: text,
          offer_hash: Buffer.from(hash, "hex"),
          disabled: isDisabled,
          creation_date: createdUnix,
        })),
        last_index_offset: page.at(-1)?.index ?? 0,
      };
    },
    DisableOffer: ({ offer_hash }) => setDisabled(offer_hash, true),
    EnableOffer: ({ offer_hash }) => setDisabled(offer_hash, false),
  };
}

/** Checks a request in lnd's order, and returns its offer. */
function draftOffer(
  request: lnd.invoicesrpc.CreateOfferRequest,
  services: NodeServices,
): EncodedOffer {
  const { description, public_node_id: isPublic, blinded_path_config: config } = request;
  const { keys, network, clock, random, routing = defaultRoutingConfig } = services.invoiceDeps;
  const [amount, expiryUnix] = [BigInt(request.amount_msat), BigInt(request.absolute_expiry)];
  if (amount > 0n && description === "") throw new LndError("offerDescriptionMissing");
  if (isPublic && config) throw new LndError("offerPathsUnwanted");
  const limits = isPublic ? undefined : readPathLimits(config, routing.blinding);
  if (expiryUnix > 0n && expiryUnix <= Math.floor(clock.unixNow() / 1000))
    throw new LndError("offerExpiryPassed");
  const paths = limits && buildOfferPaths({ ...services, random }, limits);
  if (findDisallowedCharacter(description) !== undefined)
    throw new LndError("offerDescriptionInvalid");
  return encodeOffer({
    chains: network.name === "mainnet" ? undefined : [getChainHash(network.name)],
    amount: amount || undefined,
    description: description || undefined,
    expiryUnix: expiryUnix || undefined,
    maxQuantity: request.quantity_max === undefined ? undefined : BigInt(request.quantity_max),
    paths,
    issuerId: isPublic ? keys.identity : undefined,
  });
}

function describeOffer(offer: EncodedOffer): lnd.invoicesrpc.DecodeOfferResponseInput {
  const { amount, expiryUnix, maxQuantity, paths = [] } = offer;
  return {
    offer_hash: offer.hash,
    description: offer.description ?? "",
    issuer: offer.issuer ?? "",
    currency: offer.currency ?? "",
    chains: offer.chains ?? [],
    ...(amount !== undefined && { amount: String(amount) }),
    ...(expiryUnix !== undefined && { absolute_expiry: String(expiryUnix) }),
    ...(maxQuantity !== undefined && { quantity_max: String(maxQuantity) }),
    ...(offer.issuerId && { offer_issuer_id: offer.issuerId }),
    ...(offer.features && { features: offer.features }),
    offer_paths: paths.map(({ introduction, blindingPoint, hops }) => ({
      introduction_node: introduction,
      blinding_point: blindingPoint,
      blinded_hops: hops.map(({ node, data }) => ({ blinded_node: node, encrypted_data: data })),
    })),
  };
}
