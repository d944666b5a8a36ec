// Written by `npm run gen` from protos/; do not edit.

import type * as lnd from "./lnd.ts";

export type LookupModifier = "DEFAULT" | "HTLC_SET_ONLY" | "HTLC_SET_BLANK";

export interface CancelInvoiceMsg {
  payment_hash: Buffer;
}
export interface CancelInvoiceMsgInput {
  payment_hash?: Uint8Array | undefined;
}

export interface CancelInvoiceResp {

}
export interface CancelInvoiceRespInput {

}

export interface AddHoldInvoiceRequest {
  memo: string;
  hash: Buffer;
  value: string;
  value_msat: string;
  description_hash: Buffer;
  expiry: string;
  fallback_addr: string;
  cltv_expiry: string;
  route_hints: lnd.RouteHint[];
  private: boolean;
}
export interface AddHoldInvoiceRequestInput {
  memo?: string | undefined;
  hash?: Uint8Array | undefined;
  value?: string | number | undefined;
  value_msat?: string | number | undefined;
  description_hash?: Uint8Array | undefined;
  expiry?: string | number | undefined;
  fallback_addr?: string | undefined;
  cltv_expiry?: string | number | undefined;
  route_hints?: readonly lnd.RouteHintInput[] | undefined;
  private?: boolean | undefined;
}

export interface AddHoldInvoiceResp {
  payment_request: string;
  add_index: string;
  payment_addr: Buffer;
}
export interface AddHoldInvoiceRespInput {
  payment_request?: string | undefined;
  add_index?: string | number | undefined;
  payment_addr?: Uint8Array | undefined;
}

export interface SettleInvoiceMsg {
  preimage: Buffer;
}
export interface SettleInvoiceMsgInput {
  preimage?: Uint8Array | undefined;
}

export interface SettleInvoiceResp {

}
export interface SettleInvoiceRespInput {

}

export interface SubscribeSingleInvoiceRequest {
  r_hash: Buffer;
}
export interface SubscribeSingleInvoiceRequestInput {
  r_hash?: Uint8Array | undefined;
}

export interface LookupInvoiceMsg {
  payment_hash?: Buffer;
  payment_addr?: Buffer;
  set_id?: Buffer;
  lookup_modifier: LookupModifier;
  /** Which of the oneof's fields is set. */
  invoice_ref?: "payment_hash" | "payment_addr" | "set_id";
}
export interface LookupInvoiceMsgInput {
  payment_hash?: Uint8Array | undefined;
  payment_addr?: Uint8Array | undefined;
  set_id?: Uint8Array | undefined;
  lookup_modifier?: LookupModifier | undefined;
}

export interface CircuitKey {
  chan_id: string;
  htlc_id: string;
}
export interface CircuitKeyInput {
  chan_id?: string | number | undefined;
  htlc_id?: string | number | undefined;
}

export interface HtlcModifyRequest {
  invoice: lnd.Invoice | null;
  exit_htlc_circuit_key: CircuitKey | null;
  exit_htlc_amt: string;
  exit_htlc_expiry: number;
  current_height: number;
  exit_htlc_wire_custom_records: Record<string, Buffer>;
}
export interface HtlcModifyRequestInput {
  invoice?: lnd.InvoiceInput | undefined;
  exit_htlc_circuit_key?: CircuitKeyInput | undefined;
  exit_htlc_amt?: string | number | undefined;
  exit_htlc_expiry?: number | undefined;
  current_height?: number | undefined;
  exit_htlc_wire_custom_records?: Record<string, Uint8Array> | undefined;
}

export interface HtlcModifyResponse {
  circuit_key: CircuitKey | null;
  amt_paid?: string;
  cancel_set: boolean;
  /** Which of the oneof's fields is set. */
  _amt_paid?: "amt_paid";
}
export interface HtlcModifyResponseInput {
  circuit_key?: CircuitKeyInput | undefined;
  amt_paid?: string | number | undefined;
  cancel_set?: boolean | undefined;
}

export interface CreateOfferRequest {
  description: string;
  amount_msat: string;
  absolute_expiry: string;
  quantity_max?: string;
  public_node_id: boolean;
  blinded_path_config: lnd.BlindedPathConfig | null;
  /** Which of the oneof's fields is set. */
  _quantity_max?: "quantity_max";
}
export interface CreateOfferRequestInput {
  description?: string | undefined;
  amount_msat?: string | number | undefined;
  absolute_expiry?: string | number | undefined;
  quantity_max?: string | number | undefined;
  public_node_id?: boolean | undefined;
  blinded_path_config?: lnd.BlindedPathConfigInput | undefined;
}

export interface CreateOfferResponse {
  offer: string;
  offer_hash: Buffer;
}
export interface CreateOfferResponseInput {
  offer?: string | undefined;
  offer_hash?: Uint8Array | undefined;
}

export interface DecodeOfferRequest {
  offer: string;
}
export interface DecodeOfferRequestInput {
  offer?: string | undefined;
}

export interface DecodeOfferResponse {
  offer_hash: Buffer;
  description: string;
  amount?: string;
  issuer: string;
  absolute_expiry?: string;
  quantity_max?: string;
  offer_issuer_id: Buffer;
  offer_paths: lnd.BlindedPath[];
  features: Buffer;
  chains: string[];
  currency: string;
  /** Which of the oneof's fields is set. */
  _amount?: "amount";
  /** Which of the oneof's fields is set. */
  _absolute_expiry?: "absolute_expiry";
  /** Which of the oneof's fields is set. */
  _quantity_max?: "quantity_max";
}
export interface DecodeOfferResponseInput {
  offer_hash?: Uint8Array | undefined;
  description?: string | undefined;
  amount?: string | number | undefined;
  issuer?: string | undefined;
  absolute_expiry?: string | number | undefined;
  quantity_max?: string | number | undefined;
  offer_issuer_id?: Uint8Array | undefined;
  offer_paths?: readonly lnd.BlindedPathInput[] | undefined;
  features?: Uint8Array | undefined;
  chains?: readonly string[] | undefined;
  currency?: string | undefined;
}

export interface ListOffersRequest {
  index_offset: string;
  num_max_offers: number;
}
export interface ListOffersRequestInput {
  index_offset?: string | number | undefined;
  num_max_offers?: number | undefined;
}

export interface Offer {
  index: string;
  offer: string;
  offer_hash: Buffer;
  disabled: boolean;
  creation_date: string;
}
export interface OfferInput {
  index?: string | number | undefined;
  offer?: string | undefined;
  offer_hash?: Uint8Array | undefined;
  disabled?: boolean | undefined;
  creation_date?: string | number | undefined;
}

export interface ListOffersResponse {
  offers: Offer[];
  last_index_offset: string;
}
export interface ListOffersResponseInput {
  offers?: readonly OfferInput[] | undefined;
  last_index_offset?: string | number | undefined;
}

export interface DisableOfferRequest {
  offer_hash: Buffer;
}
export interface DisableOfferRequestInput {
  offer_hash?: Uint8Array | undefined;
}

export interface DisableOfferResponse {

}
export interface DisableOfferResponseInput {

}

export interface EnableOfferRequest {
  offer_hash: Buffer;
}
export interface EnableOfferRequestInput {
  offer_hash?: Uint8Array | undefined;
}

export interface EnableOfferResponse {

}
export interface EnableOfferResponseInput {

}

/** invoicesrpc.Invoices */
export interface InvoicesService {
  SubscribeSingleInvoice: {
    kind: "serverStream";
    request: SubscribeSingleInvoiceRequest;
    requestInput: SubscribeSingleInvoiceRequestInput;
    response: lnd.Invoice;
    responseInput: lnd.InvoiceInput;
  };
  CancelInvoice: {
    kind: "unary";
    request: CancelInvoiceMsg;
    requestInput: CancelInvoiceMsgInput;
    response: CancelInvoiceResp;
    responseInput: CancelInvoiceRespInput;
  };
  AddHoldInvoice: {
    kind: "unary";
    request: AddHoldInvoiceRequest;
    requestInput: AddHoldInvoiceRequestInput;
    response: AddHoldInvoiceResp;
    responseInput: AddHoldInvoiceRespInput;
  };
  SettleInvoice: {
    kind: "unary";
    request: SettleInvoiceMsg;
    requestInput: SettleInvoiceMsgInput;
    response: SettleInvoiceResp;
    responseInput: SettleInvoiceRespInput;
  };
  LookupInvoiceV2: {
    kind: "unary";
    request: LookupInvoiceMsg;
    requestInput: LookupInvoiceMsgInput;
    response: lnd.Invoice;
    responseInput: lnd.InvoiceInput;
  };
  HtlcModifier: {
    kind: "bidi";
    request: HtlcModifyResponse;
    requestInput: HtlcModifyResponseInput;
    response: HtlcModifyRequest;
    responseInput: HtlcModifyRequestInput;
  };
  CreateOffer: {
    kind: "unary";
    request: CreateOfferRequest;
    requestInput: CreateOfferRequestInput;
    response: CreateOfferResponse;
    responseInput: CreateOfferResponseInput;
  };
  DecodeOffer: {
    kind: "unary";
    request: DecodeOfferRequest;
    requestInput: DecodeOfferRequestInput;
    response: DecodeOfferResponse;
    responseInput: DecodeOfferResponseInput;
  };
  ListOffers: {
    kind: "unary";
    request: ListOffersRequest;
    requestInput: ListOffersRequestInput;
    response: ListOffersResponse;
    responseInput: ListOffersResponseInput;
  };
  DisableOffer: {
    kind: "unary";
    request: DisableOfferRequest;
    requestInput: DisableOfferRequestInput;
    response: DisableOfferResponse;
    responseInput: DisableOfferResponseInput;
  };
  EnableOffer: {
    kind: "unary";
    request: EnableOfferRequest;
    requestInput: EnableOfferRequestInput;
    response: EnableOfferResponse;
    responseInput: EnableOfferResponseInput;
  };
}
