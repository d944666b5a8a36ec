import assert from "node:assert/strict";
import { test } from "node:test";
import { column, lnService, sha256, startParties } from "./client.ts";

/** Keys and signatures. */
export function signingCases(): void {
  test("one node signs, and another one verifies", async () => {
    await using lab = await startParties();
    const { alice, bob } = lab;
    const message = "hello";
    const { signature } = await alice.ln.signMessage({ message });
    assert.equal((await bob.ln.verifyMessage({ message, signature })).signed_by, alice.key);

    const { public_key } = await alice.ln.getPublicKey({ family: 9, index: 4 });
    const bytes = await alice.ln.signBytes({ key_family: 9, key_index: 4, preimage: "00ff" });
    const isValid = async (preimage: string) =>
      (await bob.ln.verifyBytesSignature({ ...bytes, preimage, public_key })).is_valid;
    assert.deepEqual([await isValid("00ff"), await isValid("00fe")], [true, false]);

    const { address } = await alice.ln.createChainAddress();
    const owned = await alice.ln.signChainAddressMessage({ address, message });
    const { signed_by } = await bob.ln.verifyChainAddressMessage({ ...owned, address, message });
    assert.match(signed_by, /^0[23][0-9a-f]{64}$/);

    assert.deepEqual(
      await alice.ln.diffieHellmanComputeSecret({ partner_public_key: bob.key }),
      await bob.ln.diffieHellmanComputeSecret({ partner_public_key: alice.key }),
    );
    const { keys } = await alice.ln.getMasterPublicKeys();
    assert.ok(column(keys, "derivation_path").includes("m/84'/0'/0'"));
  });

  test("a payment request that is signed with the node's key names the node", async () => {
    await using lab = await startParties();
    const { alice, bob } = lab;
    const unsigned = lnService.createUnsignedRequest({
      description: "tea",
      destination: alice.key,
      features: [],
      id: sha256("01"),
      network: "regtest",
      payment: sha256("02"),
      tokens: 21,
    });
    const identityKey = { key_family: 6, key_index: 0 };
    const { signature } = await alice.ln.signBytes({ ...identityKey, preimage: unsigned.preimage });
    const { request } = lnService.createSignedRequest({
      ...unsigned,
      destination: alice.key,
      signature: withoutDer(signature),
    });
    const decoded = await bob.ln.decodePaymentRequest({ request });
    assert.deepEqual([decoded.destination, decoded.tokens], [alice.key, 21]);
  });

  test("two nodes sign together with MuSig2", async () => {
    await using lab = await startParties();
    const { alice, bob } = lab;
    const begin = (own: typeof alice, other: typeof alice) =>
      own.ln.beginGroupSigningSession({ key_family: 6, key_index: 0, public_keys: [other.key] });
    const [hers, his] = [await begin(alice, bob), await begin(bob, alice)];
    assert.equal(hers.external_key, his.external_key);
    const hash = sha256("00ff");
    await alice.ln.updateGroupSigningSession({ hash, id: hers.id, nonces: [his.nonce] });
    const part = await bob.ln.updateGroupSigningSession({ hash, id: his.id, nonces: [hers.nonce] });
    const { signature } = await alice.ln.endGroupSigningSession({
      id: hers.id,
      signatures: [part.signature],
    });
    const signed = { preimage: "00ff", public_key: hers.external_key, signature };
    assert.equal((await lab.carol.ln.verifyBytesSignature(signed)).is_valid, true);
  });

  test("an input is signed with a derived key", async () => {
    await using lab = await startParties();
    const { ln } = lab.alice;
    const { public_key } = await ln.getPublicKey({ family: 9, index: 0 });
    const script = `21${public_key}ac`;
    const input = `${"11".repeat(32)}0000000000ffffffff`;
    const output = "e803000000000000016a";
    const { signatures } = await ln.signTransaction({
      transaction: `0200000001${input}01${output}00000000`,
      inputs: [
        {
          key_family: 9,
          key_index: 0,
          output_script: `0020${sha256(script)}`,
          output_tokens: 2000,
          sighash: 1,
          vin: 0,
          witness_script: script,
        },
      ],
    });
    // Build the BIP 143 digest, without its last round of SHA-256.
    const twice = (hex: string) => sha256(sha256(hex));
    const outpoint = input.slice(0, 72);
    const spent = `${outpoint}23${script}d007000000000000ffffffff`;
    const preimage = sha256(
      `02000000${twice(outpoint)}${twice("ffffffff")}${spent}${twice(output)}0000000001000000`,
    );
    const signed = { preimage, public_key, signature: signatures[0] };
    assert.equal((await ln.verifyBytesSignature(signed)).is_valid, true);
  });
}

/** Converts a DER signature to 64 bytes of r and s. */
function withoutDer(hex: string): string {
  const der = Buffer.from(hex, "hex");
  const endOfR = 4 + der.readUInt8(3);
  return [der.subarray(4, endOfR), der.subarray(endOfR + 2)]
    .map((number) => number.toString("hex").padStart(64, "0").slice(-64))
    .join("");
}
