import assert from "node:assert/strict";
import { test } from "node:test";
import { createVirtualClock } from "@leaderlab/clock";
import { latestRelease } from "@leaderlab/lnd-node";
import type { MethodDefinition } from "@leaderlab/proto";
import * as lnd from "@leaderlab/proto/lnd";
import { RpcError } from "@leaderlab/rpc";
import { dropRepeats } from "./call-failures.ts";
import { CallLog, maxStreamMessages } from "./call-log.ts";

type Method = Pick<MethodDefinition, "path">;

const createLog = () =>
  new CallLog({ node: "lnd", clock: createVirtualClock(), getRelease: () => latestRelease });

/** Logs one call, and returns its entry as JSON. */
function logCall(definition: Method, request: object, result: object = {}): string {
  const method = definition as MethodDefinition;
  const log = createLog();
  const call = log.interceptor({ method, transport: "grpc", metadata: () => [] } as never);
  call?.request?.(method.decodeRequest(method.encodeRequest(request)));
  if (result instanceof RpcError) call?.end?.(result);
  else call?.response?.(method.decodeResponse(method.encodeResponse(result)));
  return JSON.stringify(log.calls);
}

const text = "sesame";
const bytes = Buffer.from(text);
const secret = new RegExp(`${text}|${bytes.toString("hex")}`);
const { GenSeed, InitWallet, UnlockWallet, ChangePassword } = lnd.walletUnlocker.methods;
const { lightning, signer } = lnd;

test("no field that holds a secret is logged", () => {
  const seed = { cipher_seed_mnemonic: [text, text] };
  const calls: readonly (readonly [Method, object, object?])[] = [
    [
      GenSeed,
      { aezeed_passphrase: bytes, seed_entropy: bytes },
      { ...seed, enciphered_seed: bytes },
    ],
    [
      InitWallet,
      { ...seed, wallet_password: bytes, extended_master_key: text, macaroon_root_key: bytes },
      { admin_macaroon: bytes },
    ],
    [UnlockWallet, { wallet_password: bytes }],
    [ChangePassword, { current_password: bytes, new_password: bytes }, { admin_macaroon: bytes }],
    [lightning.methods.BakeMacaroon, {}, { macaroon: text }],
    [lightning.methods.CheckMacaroonPermissions, { macaroon: bytes }],
    [lightning.methods.GetDebugInfo, {}, { config: { "db.postgres.dsn": text }, log: [text] }],
    [
      lightning.methods.RegisterRPCMiddleware,
      { feedback: { replacement_serialized: bytes } },
      { raw_macaroon: bytes, request: { serialized: bytes } },
    ],
    [signer.methods.SignOutputRaw, { sign_descs: [{ double_tweak: bytes }] }],
    [signer.methods.MuSig2CreateSession, { pregenerated_local_nonce: bytes }],
    [signer.methods.DeriveSharedKey, {}, { shared_key: bytes }],
  ];
  for (const [method, request, response] of calls) {
    const logged = logCall(method, request, response);
    assert.match(logged, /\(hidden\)/, method.path);
    assert.doesNotMatch(logged, secret, method.path);
  }
});

test("an error does not reveal a word of the seed", () => {
  const error = new RpcError("UNKNOWN", `word ${text} isn't a part of default word list (index=3)`);
  assert.match(logCall(InitWallet, {}, error), /"word \(hidden\) isn't a part .*index=3/);
});

test("a macaroon or a private key is hidden where it does not belong", () => {
  const macaroon = Buffer.concat([Buffer.from("0201036c6e6402", "hex"), Buffer.alloc(90, 0xfb)]);
  const encodings = ["hex", "base64", "base64url"] as const;
  const secrets = [...encodings.map((name) => macaroon.toString(name)), `tprv${"8".repeat(107)}`];
  for (const value of secrets) {
    const { ImportAccount } = lnd.walletKit.methods;
    const error = new RpcError("UNKNOWN", `bad key ${value}`);
    const logged = logCall(ImportAccount, { extended_public_key: value }, error);
    assert.match(logged, /"bad key \(hidden\)".*"extended_public_key":"\(hidden\)"/);
    const log = createLog();
    log.onUnknown("route", `GET /v1/getinfo&macaroon=${value}`);
    assert.equal(log.calls[0]?.method, "GET /v1/getinfo&macaroon=(hidden)");
  }
});

test("mission control's config is not mistaken for the node's flags", () => {
  const config = { maximum_payment_results: 1000 };
  const logged = logCall(lnd.router.methods.GetMissionControlConfig, {}, { config });
  assert.match(logged, /"maximum_payment_results":1000/);
});

test("a memo that mentions a pass or a token is logged as it is", () => {
  const logMemo = (memo: string) => logCall(lightning.methods.AddInvoice, { memo });
  for (const memo of ["Day pass: gold", "Top up token: 100 credits"]) {
    assert.ok(logMemo(memo).includes(memo), logMemo(memo));
  }
  for (const memo of [`password=${text}`, `{"token": "${text}"}`, `redis://a:${text}@db`]) {
    assert.doesNotMatch(logMemo(memo), secret);
  }
});

test("a call fails with its payment, although its status is OK", () => {
  const { SendPaymentV2, SendToRouteV2, TrackPayments } = lnd.router.methods;
  const failed = { status: "FAILED", failure_reason: "FAILURE_REASON_TIMEOUT" };
  const cases: readonly (readonly [Method, object, string | undefined])[] = [
    [SendPaymentV2, failed, "FAILURE_REASON_TIMEOUT"],
    [SendPaymentV2, { status: "SUCCEEDED" }, undefined],
    [
      SendToRouteV2,
      { status: "FAILED", failure: { code: "FEE_INSUFFICIENT" } },
      "FEE_INSUFFICIENT",
    ],
    [lightning.methods.SendPaymentSync, { payment_error: "no_route" }, "no_route"],
    [lightning.methods.SendPaymentSync, {}, undefined],
    [TrackPayments, failed, undefined],
    [lightning.methods.GetInfo, new RpcError("UNAVAILABLE", "down"), "UNAVAILABLE"],
    [TrackPayments, new RpcError("CANCELLED", "closed"), undefined],
  ];
  for (const [method, result, failure] of cases) {
    assert.equal(JSON.parse(logCall(method, {}, result))[0].failure, failure, method.path);
  }
});

test("polling does not push an error out of the log, even if the polls fail too", () => {
  const log = createLog();
  const call = (method: Method, error?: RpcError) =>
    log.interceptor({ method, transport: "grpc", metadata: () => [] } as never)?.end?.(error);
  call(lightning.methods.AddInvoice, new RpcError("UNKNOWN", "memo too large"));
  for (let count = 0; count < 2000; count++) {
    call(lightning.methods.GetInfo);
    call(lightning.methods.LookupInvoice, new RpcError("NOT_FOUND", "no such invoice"));
  }
  assert.ok(log.calls.length < 1200);
  const failed = log.calls.filter(({ failure }) => failure !== undefined);
  assert.deepEqual(
    dropRepeats(failed, 3).map(({ error }) => error),
    ["memo too large", "no such invoice", "no such invoice"],
  );
});

test("the oldest messages of streams are dropped and counted, and each stream keeps its last", () => {
  const log = createLog();
  const method = lightning.methods.SubscribeInvoices;
  const open = () => log.interceptor({ method, transport: "grpc", metadata: () => [] } as never);
  const [ended, busy] = [open(), open()];
  ended?.response?.({ memo: "first" });
  ended?.end?.(undefined);
  assert.equal(log.calls[0]?.messages?.length, 1);
  for (let index = 0; index <= maxStreamMessages; index++) busy?.response?.({ add_index: index });
  const [first, second] = log.calls;
  assert.deepEqual([first?.messages, first?.droppedMessages], [[], 1]);
  assert.equal(Object(first?.response).memo, "first");
  assert.deepEqual([second?.responses, second?.droppedMessages], [maxStreamMessages + 1, 1]);
});
