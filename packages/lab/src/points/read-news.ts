/** One thing that a response tells the app. */
export interface News {
  /** Such as `SETTLED` or `CHAN_OPEN`. */
  readonly state: string;
  /** The hash of the invoice, payment or transaction, or an empty string. */
  readonly subject: string;
  /** Set for an invoice or a payment, which a node numbers in order of creation. */
  readonly item?: { readonly kind: "invoices" | "payments"; readonly index: number };
}

type Message = Readonly<Record<string, unknown>>;

/** The fields whose presence says what a channel's update or an HTLC's event is. */
const variantField = /^(chan|close)_(pending|open|close)$|_event$/;

/** Returns the states that a response reports. A list of invoices or payments reports many. */
export function readNews(response: unknown): readonly News[] {
  const message = response as Message;
  const { r_hash, state, add_index, payment_hash, status, payment_index, tx_hash, type } = message;
  const list = message["invoices"] ?? message["payments"];
  if (Array.isArray(list)) return list.flatMap(readNews);
  if (r_hash !== undefined && typeof state === "string") {
    const subject = Buffer.from(r_hash as Uint8Array).toString("hex");
    return [{ state, subject, item: { kind: "invoices", index: Number(add_index) } }];
  }
  if (typeof payment_hash === "string" && typeof status === "string") {
    const item = { kind: "payments", index: Number(payment_index) } as const;
    return [{ state: status, subject: payment_hash, item }];
  }
  if (typeof tx_hash === "string") {
    return [
      { state: message["num_confirmations"] ? "CONFIRMED" : "UNCONFIRMED", subject: tx_hash },
    ];
  }
  const variant =
    Object.keys(message).find((key) => variantField.test(key) && message[key]) ?? type;
  return typeof variant === "string" ? [{ state: variant.toUpperCase(), subject: "" }] : [];
}
