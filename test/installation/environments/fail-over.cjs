const assert = require("node:assert/strict");
const http = require("node:http");
const https = require("node:https");

/** Resolves with the status of a GET request. */
function get(url, options) {
  return new Promise((resolve, reject) => {
    (url.startsWith("https") ? https : http)
      .get(url, { agent: false, ...options }, (response) => resolve(response.resume().statusCode))
      .on("error", reject);
  });
}

/** Takes a lab through a failover and a payment, and stops it. */
exports.failOver = async (lab) => {
  try {
    const { invoice } = await lab.counterparty.createInvoice({ payee: "lnd", satoshis: 1000 });
    await lab.node("lnd").kill();
    assert.equal((await lab.waitForLeader()).name, "lnd-2");
    assert.equal((await lab.counterparty.pay(invoice, { wait: true })).status, "settled");
    const credentials = { ca: lab.cert, headers: { "grpc-metadata-macaroon": lab.macaroon } };
    assert.equal(await get(`${lab.restUrl}/v1/getinfo`, credentials), 200);
    assert.equal(await get(`${lab.apiUrl}api/connections`), 200);
  } finally {
    await lab.stop();
  }
};
