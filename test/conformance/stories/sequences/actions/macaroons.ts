import { b64, text } from "../../values.ts";
import type { Sequence } from "../sequence.ts";

const permissions = [
  ...["invoices", "offchain", "onchain", "macaroon"].flatMap((entity) => [
    { entity, action: "read" },
    { entity, action: "write" },
  ]),
  { entity: "uri", action: "/lnrpc.Lightning/ChannelBalance" },
];

const guardedCalls = [
  ["ChannelBalance", "/v1/balance/channels"],
  ["ListInvoices", "/v1/invoices?num_max_invoices=1"],
  ["WalletBalance", "/v1/balance/blockchain"],
  ["ListMacaroonIDs", "/v1/macaroon/ids"],
] as const;

async function bake(q: Sequence) {
  const node = q.node();
  const baked = await q.post("BakeMacaroon", node, "/v1/macaroon", {
    permissions: permissions.filter(() => q.dice.chance(0.35)),
    ...q.dice.some(0.6, { root_key_id: [1, 2, 10] }),
  });
  if (baked) q.macaroons.push({ node, hex: text(baked, "macaroon") });
}

export function useMacaroon(q: Sequence) {
  const { dice } = q;
  const macaroon = dice.recent(q.macaroons);
  if (macaroon === undefined || dice.chance(0.3)) return bake(q);
  const { node, hex } = macaroon;
  const [method, path] = dice.pick(guardedCalls);
  const check = {
    macaroon: b64(hex),
    permissions: [dice.pick(permissions)],
    fullMethod: `/lnrpc.Lightning/${method}`,
  };
  return dice.weighted([
    [4, () => q.get(method, dice.chance(0.15) ? q.node() : node, path, {}, hex)],
    [1, () => q.delete("DeleteMacaroonID", node, `/v1/macaroon/${dice.pick([0, 1, 2, 10])}`)],
    [1, () => q.post("CheckMacaroonPermissions", node, "/v1/macaroon/checkpermissions", check)],
  ])();
}
