import { getHeapStatistics } from "node:v8";

/** The part of V8's limit that is for new objects, and what the program itself needs, in bytes. */
const youngBytes = 48 * 1024 ** 2;
const programBytes = 16 * 1024 ** 2;
/** The rest of the heap is for requests, responses and the copy of the records that a snapshot needs. */
const contentShare = 0.7;

/**
 * How much of V8's heap a store's content may take, in bytes. Beyond the limit of its heap, V8 ends the process and
 * everything is lost; `--max-old-space-size` sets it, and by default it follows from the machine's memory.
 */
export function maxContentBytes(heapBytes = getHeapStatistics().heap_size_limit): number {
  const usable = Math.max(programBytes, heapBytes - youngBytes - programBytes);
  return Math.floor(usable * contentShare);
}

/** The same for each of several members, which share the heap. */
export const computeContentLimit = (members: number): number =>
  Math.floor(maxContentBytes() / members);

/** A state that needs more than V8's heap has. */
export class HeapLimitError extends Error {
  override readonly name = "HeapLimitError";
  /** What `--max-old-space-size` must be at least. */
  readonly neededMegabytes: number;

  constructor(contentBytes: number) {
    super("it needs more memory than Node's heap has");
    this.neededMegabytes = Math.ceil((contentBytes / contentShare + programBytes) / 1024 ** 2);
  }
}

/** What a record takes beside its bytes in a file, and how much more than new content a restored one may take. */
const recordOverheadBytes = 150;
const restoredShare = 1.1;

/** Throws HeapLimitError when records of these lengths have no room: to begin with them would end the process. */
export function requireHeapFor(
  recordLengths: Iterable<number>,
  limitBytes = maxContentBytes(),
): void {
  let bytes = 0;
  for (const length of recordLengths) bytes += length + recordOverheadBytes;
  if (bytes > limitBytes * restoredShare) throw new HeapLimitError(bytes);
}
