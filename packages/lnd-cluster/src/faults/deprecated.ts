/** Type names from earlier releases, kept for compatibility. */
export type {
  /** @deprecated Use `FaultChange`. */
  FaultChange as FaultNews,
} from "./fault-board.ts";
export type {
  /** @deprecated Use `AppliedToxic`. */
  AppliedToxic as Poisoning,
  /** @deprecated Use `RuntimeKind`. */
  RuntimeKind as FabricKind,
} from "./fault-kind.ts";
export type {
  /** @deprecated Use `ChunkContent`. */
  ChunkContent as PieceContent,
  /** @deprecated Use `LinkChunk`. */
  LinkChunk as Piece,
} from "./toxic.ts";
