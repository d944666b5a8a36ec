import assert from "node:assert/strict";
import { test } from "node:test";
import * as fc from "fast-check";
import { FrameSplitter, type MeasureFrame, maxFrameBytes } from "./frame-splitter.ts";

const measure: MeasureFrame = (head) => (head.length < 4 ? undefined : 4 + head.readUInt32BE());

function createHeader(size: number): Buffer {
  const header = Buffer.alloc(4);
  header.writeUInt32BE(size);
  return header;
}

test("frames keep their bytes, wherever the stream is cut", async () => {
  const property = fc.asyncProperty(
    fc.array(fc.uint8Array({ maxLength: 40 })),
    fc.array(fc.integer({ min: 1, max: 60 })),
    async (bodies, sizes) => {
      const frames = bodies.map((body) => Buffer.concat([createHeader(body.length), body]));
      const splitter = new FrameSplitter(measure);
      const found: Buffer[] = [];
      for (let rest = Buffer.concat(frames); rest.length > 0;) {
        const size = sizes.pop() ?? rest.length;
        found.push(...splitter.push(rest.subarray(0, size)));
        rest = rest.subarray(size);
      }
      assert.deepEqual(found, frames);
    },
  );
  await fc.assert(property);
});

test("a frame above the limit is refused at its header", () => {
  const splitter = new FrameSplitter(measure);
  assert.throws(() => splitter.push(createHeader(maxFrameBytes)), /the limit is 210763776$/);
});
