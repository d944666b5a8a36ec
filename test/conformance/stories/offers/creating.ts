import { type Line, openLine } from "../chain/line-network.ts";
import type { Story } from "../story.ts";
import { at, b64, type Fields, list, type NodeName, text, unb64, unknownHash } from "../values.ts";

/** Records the creation of an offer and its decoding, and resolves with its hash in base64. */
async function create(
  s: Story,
  title: string,
  body: Fields,
  node: NodeName = "alice",
): Promise<string> {
  const reply = await s.post(title, node, "/v2/invoices/createoffer", body);
  const offer = s.nameText(`offer:${title}`, text(reply, "offer"));
  if (offer === "") return "";
  const view = (decoded: unknown) => ({
    ...(decoded as Fields),
    offer_paths: list(decoded, "offer_paths").map((path) => ({
      introduction_node: at(path, "introduction_node"),
      hops: list(path, "blinded_hops").length,
    })),
  });
  await s.get(`${title}: decoded`, "bob", `/v2/invoices/decodeoffer/${offer}`, { view });
  return b64(s.name(`hash:${title}`, unb64(text(reply, "offer_hash"))));
}

export async function ownOffers(s: Story): Promise<void> {
  const listOffers = (title: string, query: Fields = {}) =>
    s.get(title, "alice", "/v2/invoices/offers", { query });
  const setState = (title: string, verb: string, offer_hash: string) =>
    s.post(title, "alice", `/v2/invoices/${verb}offer`, { offer_hash });
  const named = { public_node_id: true };
  const tea = { ...named, description: "tea", amount_msat: 2_000_000, quantity_max: 5 };
  await listOffers("none yet");
  const hash = await create(s, "tea", tea);
  await create(s, "the same again", tea);
  await create(s, "empty", named);
  await create(s, "any quantity", { ...tea, quantity_max: 0, absolute_expiry: 2 ** 32 });
  await create(s, "no description", { ...named, amount_msat: 1 });
  await create(s, "a newline", { ...named, description: "a\nb" });
  await create(s, "expired", { ...named, absolute_expiry: 1 });
  await create(s, "too long", { ...named, description: "a".repeat(65_536) });
  await create(s, "named and blinded", { ...named, blinded_path_config: {} });
  await setState("disable", "disable", hash);
  await setState("disable again", "disable", hash);
  await listOffers("all");
  await listOffers("a page", { index_offset: 1, num_max_offers: 1 });
  await listOffers("past the end", { index_offset: "18446744073709551615" });
  await s.stop("alice");
  await s.start("alice");
  await listOffers("after a restart", { num_max_offers: 1 });
  await setState("enable", "enable", hash);
  await listOffers("enabled", { num_max_offers: 1 });
  await setState("unknown", "enable", b64(unknownHash));
  await setState("a short hash", "disable", b64("00"));
}

export async function blindedOffers(s: Story, line: Line): Promise<void> {
  const configure = (title: string, config: Fields, node?: NodeName) =>
    create(s, title, { blinded_path_config: config }, node);
  await create(s, "no channel", {});
  await configure("no real hop", { min_num_real_hops: 0 });
  await configure("too many hops", { num_hops: 11 });
  await configure("too few hops", { min_num_real_hops: 3 });
  await configure("no path", { max_num_paths: 0 });
  await configure("a channel list", { incoming_channel_list: [1] });
  await configure("a short key", { node_omission_list: [b64("02")] });
  await openLine(s, line);
  await create(s, "default", {});
  await create(s, "default again", {});
  await configure("padded", { num_hops: 4 });
  await configure("without bob", { node_omission_list: [b64(s.key.bob)] });
  await configure("two real hops", { min_num_real_hops: 2 });
  await configure("between two leaves", {}, "bob");
}
