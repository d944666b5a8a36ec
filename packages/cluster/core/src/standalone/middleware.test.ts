import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { addCaveat, parseMacaroon, serialiseMacaroon } from "@leaderlab/lnd-node/macaroon";
import * as lnd from "@leaderlab/proto/lnd";
import { createRpcClient } from "@leaderlab/rpc/client";
import { startLnd } from "./index.ts";

const { AddInvoice, GetInfo, RegisterRPCMiddleware, SubscribeInvoices } = lnd.lightning.methods;
const enable = "--rpcmiddleware.enable";

async function start(context: TestContext, flags: readonly string[]) {
  const node = await startLnd({ lndFlags: flags, clock: "virtual" });
  const client = createRpcClient(node.rpcAddress, { ca: Buffer.from(node.cert) });
  context.after(async () => {
    client.close();
    await node.stop();
  });
  const admin = { metadata: { macaroon: node.macaroon } };
  async function register(registration: lnd.MiddlewareRegistrationInput) {
    const stream = client.bidi(RegisterRPCMiddleware, admin);
    const questions = stream[Symbol.asyncIterator]();
    const next = async (): Promise<lnd.RPCMiddlewareRequest> => (await questions.next()).value;
    stream.send({ register: { middleware_name: "guard", ...registration } });
    assert.equal((await next()).reg_complete, true);
    const answer = async (feedback: lnd.InterceptFeedbackInput = {}) => {
      const question = await next();
      stream.send({ ref_msg_id: question.msg_id, feedback });
      return question;
    };
    return { stream, next, answer };
  }
  return { node, client, admin, register };
}

const replaceWith = (bytes: Buffer) => ({ replace_response: true, replacement_serialized: bytes });

test("middleware must be enabled", async (context) => {
  const { register } = await start(context, []);
  await assert.rejects(register({ read_only_mode: true }), /not enabled in config/);
});

test("a middleware can replace requests, responses and errors of macaroons with its caveat", async (context) => {
  const { node, client, admin, register } = await start(context, [enable]);
  const macaroon = addCaveat(
    parseMacaroon(Buffer.from(node.macaroon, "hex")),
    "lnd-custom account 7",
  );
  const limited = {
    metadata: { macaroon: serialiseMacaroon(macaroon).toString("hex"), trace: "t" },
  };
  await assert.rejects(client.unary(GetInfo, {}, limited), /no middleware registered/);
  const { answer } = await register({ custom_macaroon_caveat_name: "account" });
  await assert.rejects(register({ read_only_mode: true }), /'guard' is already registered/);
  await client.unary(GetInfo, {}, admin);

  const info = client.unary(GetInfo, {}, limited);
  const question = await answer();
  assert.equal(question.custom_caveat_condition, "7");
  assert.deepEqual(question.metadata_pairs["trace"], { values: ["t"] });
  await answer(replaceWith(GetInfo.encodeResponse({ alias: "hidden" })));
  assert.equal((await info).alias, "hidden");

  const failing = assert.rejects(client.unary(AddInvoice, { value: 1 }, limited), /other words/);
  await answer(replaceWith(AddInvoice.encodeRequest({ value: -1 })));
  assert.equal((await answer(replaceWith(Buffer.from("other words")))).response?.is_error, true);
  await failing;
  assert.ok(!JSON.stringify(node.history.calls()).includes(limited.metadata.macaroon));
});

test("calls fail while a mandatory middleware is missing, refuses, is silent or leaves", async (context) => {
  const { node, client, admin, register } = await start(context, [
    enable,
    "--rpcmiddleware.addmandatory=guard",
  ]);
  const fails = (message: RegExp) => assert.rejects(client.unary(GetInfo, {}, admin), message);
  await fails(/mandatory middleware 'guard'/);
  await client.unary(lnd.state.methods.GetState, {});
  const { stream, next, answer } = await register({ read_only_mode: true });
  const invoices = client.serverStream(SubscribeInvoices, {}, admin)[Symbol.asyncIterator]();
  const refused = assert.rejects(invoices.next(), /no streams/);
  assert.ok((await answer({ error: "no streams" })).stream_auth);
  await refused;
  await Promise.all([fails(/intercept timeout reached/), next().then(() => node.advance("2s"))]);
  await Promise.all([fails(/interceptor RPC client quit/), next().then(() => stream.end())]);
  await fails(/mandatory middleware 'guard'/);
});
