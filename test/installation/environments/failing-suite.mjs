// A test that passes and one that fails on purpose, for any runner.
import { request } from "node:https";
import { explainFailures, startLab } from "leaderlab";

function addInvoice({ LND_REST_URL, LND_CERT_BASE64, LND_MACAROON_HEX }, memo) {
  const options = {
    method: "POST",
    ca: Buffer.from(LND_CERT_BASE64, "base64"),
    headers: { "Grpc-Metadata-macaroon": LND_MACAROON_HEX },
    agent: false,
  };
  return new Promise((resolve, reject) => {
    request(`${LND_REST_URL}/v1/invoices`, options, (reply) => reply.resume().on("end", resolve))
      .on("error", reject)
      .end(JSON.stringify({ memo }));
  });
}

async function order(memo, stop = (lab) => lab.stop()) {
  if (process.env.LEADERLAB_API) return addInvoice(process.env, memo);
  const lab = await startLab();
  await addInvoice(lab.env, memo);
  await stop(lab);
}

/** `stopLater` stops a lab after the hooks of its test, as a fixture does. */
export function defineTests(test, afterEach, stopLater) {
  explainFailures(afterEach);
  test("an order passes", () => order("tea", stopLater));
  test("an order fails", async () => {
    await order("coffee");
    throw new Error("the balance is wrong");
  });
}
