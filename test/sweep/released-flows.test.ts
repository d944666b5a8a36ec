// Runs the flows about released deposits on the sample wallet, as it is and with one mistake each.
import assert from "node:assert/strict";
import { describe, test } from "node:test";
import { type Edit, runFlows, sweepWith } from "./copy-example.ts";

const importsSleep: Edit = ["import { setTimeout }", "import { setTimeout, setTimeout as sleep }"];

describe("the flows about released deposits", { concurrency: 3 }, () => {
  const releasedMistakes: readonly [name: string, flow: string, Edit, verdict: RegExp][] = [
    [
      "stops asking after a few answers that are not final",
      "deposit that stays released",
      [
        "await retry(() => readFinalInvoice(hash));",
        "await retry(() => readInvoice(hash).then((i) => (i.state === 'OPEN' ? sleep(100) : sleep(100).then(() => readInvoice(hash)))));",
      ],
      /the users lose 10000 sat.*Keep following it/s,
    ],
    [
      "gives up on an invoice that has expired",
      "deposit that stays released past its expiry and a restart",
      [
        '!["SETTLED", "CANCELED"].includes(invoice.state)',
        "!invoice.settled && (performance.timeOrigin + performance.now()) / 1000 < +invoice.creation_date + +invoice.expiry",
      ],
      /the users lose 10000 sat.*past its expiry\./s,
    ],
    [
      "books every HTLC of a canceled invoice",
      "deposit that is released, then lost",
      ['=> state === "SETTLED"', "=> state"],
      /the app loses 10000 sat.*Book the sum/s,
    ],
    [
      "polls slowly, and books what is not canceled once the invoice is no longer open",
      "deposit that is released, then lost",
      [
        /await retry\(\(\) => readFinalInvoice\(hash\)\);.*?state === "SETTLED"/s,
        'await retry(() => sleep(2500).then(() => readInvoice(hash)).then((i) => i.state !== "OPEN" && i)); const collected = htlcs.filter(({ state }) => state !== "CANCELED"',
      ],
      /the app loses 10000 sat.*Book the sum/s,
    ],
    [
      "books nothing for a canceled invoice",
      "deposit that is collected in part, then paid by another user",
      ['=> state === "SETTLED"', '=> state && htlcs.every((htlc) => htlc.state === "SETTLED")'],
      /the users lose 3000 sat.*Book the sum/s,
    ],
    [
      "takes a canceled invoice to be unpaid",
      "deposit that is collected in part, then paid by another user",
      ["preimage_released || ", ""],
      /the wrong user has the money.*Read preimage_released/s,
    ],
  ];
  for (const [name, flow, edit, verdict] of releasedMistakes) {
    test(`fail a wallet that ${name}`, async () => {
      const adapter = [sweepWith('patience: "4s"')];
      const { code, output } = await runFlows(flow, { wallet: [importsSleep, edit], adapter });
      assert.equal(code, 1, output);
      assert.match(output, verdict);
    });
  }

  test("skip a wallet whose polls never meet the released stage", async () => {
    const { output } = await runFlows("deposit that is released, then lost", {
      wallet: [
        importsSleep,
        [
          "await retry(() => readFinalInvoice(hash));",
          'await retry(() => lnd("/v1/invoices").then(() => sleep(100)));',
        ],
      ],
      adapter: [sweepWith('patience: "2s"'), ["skip: []", 'skip: ["other payments"]']],
    });
    assert.match(output, /﹣ .*no lookup or list showed the app the released invoice within 2 s/);
  });

  test("judge a wallet that lists its invoices once, and then subscribes", async () => {
    const { output } = await runFlows("deposit that is released, then lost", {
      wallet: [
        [
          "await retry(() => readFinalInvoice(hash));",
          'await retry(() => lnd("/v1/invoices").then(() => lnd("/v1/invoices/subscribe")));',
        ],
      ],
      adapter: [sweepWith('patience: "2s"'), ["skip: []", 'skip: ["other payments"]']],
    });
    assert.match(output, /^✔ deposit that is released, then lost/m);
  });

  test("pass on the sample wallet, and are skipped on lnd 0.21", async () => {
    const pattern = "deposit that (stays|is released|is collected).*";
    const passing = await runFlows(pattern);
    assert.deepEqual(
      [passing.code, passing.output.match(/^✔ deposit/gm)?.length],
      [0, 4],
      passing.output,
    );
    const { output } = await runFlows(pattern, {
      adapter: [["lab: {", 'lab: { lndVersion: "0.21",']],
    });
    assert.equal(
      output.match(/^﹣ .*lnd 0.21.8 settles an invoice as it releases/gm)?.length,
      4,
      output,
    );
  });
});
