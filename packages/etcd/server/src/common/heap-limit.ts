import { getHeapStatistics } from "node:v8";

/** Heap reserved for V8's young generation and for the program itself. */
const youngGenerationBytes = 96 * 1024 ** 2;
const programBytes = 16 * 1024 ** 2;
/**
 * The share of the usable heap that stored data may take. The rest is for requests, responses and
 * snapshots.
 */
const contentShare = 0.7;

/**
 * Returns how many bytes of data a store may hold. V8 aborts the process when its heap is full, so
 * the limit follows from the heap size, which `--max-old-space-size` sets.
 */
export function maxContentBytes(heapBytes = getHeapStatistics().heap_size_limit): number {
  const usableBytes = Math.max(programBytes, heapBytes - youngGenerationBytes - programBytes);
  return Math.floor(usableBytes * contentShare);
}

/** Returns the limit for each member when several share one heap. */
export const computeContentLimit = (members: number): number =>
  Math.floor(maxContentBytes() / members);

/** A stored state is too large to load into V8's heap. */
export class HeapLimitError extends Error {
  override readonly name = "HeapLimitError";
  /** The smallest `--max-old-space-size` that would fit it. */
  readonly neededMegabytes: number;

  constructor(contentBytes: number) {
    super("it needs more memory than Node's heap has");
    this.neededMegabytes = Math.ceil((contentBytes / contentShare + programBytes) / 1024 ** 2);
  }
}

/**
 * The estimated in-memory overhead per record. A restored state may exceed the write limit by the
 * factor `restoreTolerance`.
 */
const recordOverheadBytes = 150;
const restoreTolerance = 1.1;

/** Throws HeapLimitError if loading records of these sizes would exhaust the heap. */
export function assertFitsInHeap(
  recordLengths: Iterable<number>,
  limitBytes = maxContentBytes(),
): void {
  let bytes = 0;
  for (const length of recordLengths) bytes += length + recordOverheadBytes;
  if (bytes > limitBytes * restoreTolerance) throw new HeapLimitError(bytes);
}
