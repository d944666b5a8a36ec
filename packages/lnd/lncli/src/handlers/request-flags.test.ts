import { test } from "node:test";
import { lightning, peers, walletKit } from "@leaderlab/proto/lnd";
import { assertRejected, assertSends } from "../testing/scripted-node.ts";

const key = `02${"ab".repeat(32)}`;
const keyBytes = Buffer.from(key, "hex");
const blinded = `queryroutes --dest= --amt=5 --introduction_node=${key} --blinding_point=${key}`;

test("queryroutes sends route hints or a blinded path", async () => {
  const { QueryRoutes } = lightning.methods;
  const hop = {
    node_id: key,
    chan_id: "7",
    fee_base_msat: 1,
    fee_proportional_millionths: 2,
    cltv_expiry_delta: 3,
  };
  const route_hints = [{ hop_hints: [hop] }];
  await assertSends(
    `queryroutes ${key} 5 --route_hints=${JSON.stringify(route_hints)}`,
    QueryRoutes,
    { pub_key: key, amt: "5", route_hints },
  );
  const blinded_path = {
    introduction_node: keyBytes,
    blinding_point: keyBytes,
    blinded_hops: [{ blinded_node: keyBytes, encrypted_data: Buffer.from([255]) }],
  };
  await assertSends(
    `${blinded} --blinded_hops=${key}:ff --blinded_base_fee=1 --blinded_ppm_fee=2 --blinded_cltv=3`,
    QueryRoutes,
    {
      amt: "5",
      blinded_payment_paths: [
        { blinded_path, base_fee_msat: "1", proportional_fee_rate: 2, total_cltv_delta: 3 },
      ],
    },
  );
});

test("the flags of the graph's and the wallet's commands reach the request", async () => {
  const include_auth_proof = true;
  await assertSends(`getnodeinfo --include_auth_proof ${key}`, lightning.methods.GetNodeInfo, {
    pub_key: key,
    include_auth_proof,
  });
  await assertSends("getchaninfo --include_auth_proof 7", lightning.methods.GetChanInfo, {
    chan_id: "7",
    include_auth_proof,
  });
  await assertSends(
    "peers updatenodeannouncement --feature_bit_remove=19 --feature_bit_add=99",
    peers.methods.UpdateNodeAnnouncement,
    {
      feature_updates: [
        { action: "ADD", feature_bit: 99 as never },
        { action: "REMOVE", feature_bit: "WUMBO_CHANNELS_OPT" },
      ],
    },
  );
  await assertSends("wallet psbt finalize --account=a AA==", walletKit.methods.FinalizePsbt, {
    funded_psbt: Buffer.from([0]),
    account: "a",
  });
  await assertSends(
    "wallet psbt fund --template_psbt=AA== --sat_per_kw=300 --account=a --change_type=p2tr --max_fee_ratio=0.5",
    walletKit.methods.FundPsbt,
    {
      psbt: Buffer.from([0]),
      sat_per_kw: "300",
      account: "a",
      change_type: "CHANGE_ADDRESS_TYPE_P2TR",
      max_fee_ratio: 0.5,
      min_confs: 1,
      coin_selection_strategy: "STRATEGY_USE_GLOBAL_CONFIG",
    },
  );
});

test("conflicting and malformed flags get the real lncli's errors", () =>
  assertRejected({
    [`${blinded} --final_cltv_delta=9`]:
      "`final_cltv_delta` should not be provided if a blinded path is provided",
    [`${blinded} --route_hints=[]`]: "--route_hints should not be used if blinded paths are set",
    [`${blinded} --blinded_hops=x`]:
      "blinded hops should be expressed as blinded_node_id:hex_encrypted_data, got: x",
    [`${blinded} --blinded_hops=ab:ff`]: "hop: 0 node: invalid vertex string length of 2, want 66",
    "peers updatenodeannouncement": "no changes for the node information detected",
    "wallet psbt fund --template_psbt=AA== --conf_target=2 --sat_per_kw=300":
      "only one of conf_target, sat_per_vbyte, or sat_per_kw can be set at the same time",
  }));
