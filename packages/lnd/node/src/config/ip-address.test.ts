import assert from "node:assert/strict";
import { isIP } from "node:net";
import { test } from "node:test";
import { createSeededRandom } from "@leaderlab/clock";
import { getSeed } from "@leaderlab/clock/testing";
import { isInRange, parseIp, parseIpRange } from "./ip-address.ts";

test("an IPv4 address equals its IPv4-mapped IPv6 address", () => {
  assert.equal(parseIp("1.2.3.4"), parseIp("::ffff:1.2.3.4"));
  assert.equal(parseIp("::ffff:102:304"), parseIp("1.2.3.4"));
  assert.equal(parseIp("fe80::1"), (0xfe80n << 112n) | 1n);
  for (const text of ["1.2.3", "01.2.3.4", "fe80::1%eth0", "", "g::"]) {
    assert.equal(parseIp(text), undefined, text);
  }
});

test("a range contains the addresses with the same prefix", () => {
  const range = parseIpRange("10.0.0.0/9");
  const [inside, outside] = [parseIp("10.127.255.255"), parseIp("10.128.0.0")];
  assert.ok(range !== undefined && inside !== undefined && outside !== undefined);
  assert.equal(isInRange(inside, range), true);
  assert.equal(isInRange(outside, range), false);
  for (const text of ["10.0.0.0/33", "10.0.0.0", "::/129", "x/8"]) {
    assert.equal(parseIpRange(text), undefined, text);
  }
});

test("an IP address is valid exactly when Node accepts it", () => {
  const random = createSeededRandom(getSeed());
  const valid = ["1:2:3:4:5:6:7:8", "::", "::1.2.3.4", "1::8", "127.0.0.1", "a:b:c:d:e:f:1.2.3.4"];
  const letters = ":.0129af";
  for (let round = 0; round < 20_000; round++) {
    const text = valid[random.nextUint32() % valid.length] as string;
    const at = random.nextUint32() % (text.length + 1);
    const letter = letters[random.nextUint32() % letters.length];
    const changed = text.slice(0, at) + letter + text.slice(at + (random.nextUint32() % 3));
    assert.equal(parseIp(changed) !== undefined, isIP(changed) !== 0, changed);
  }
});
