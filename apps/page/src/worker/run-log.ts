import { formatTime } from "../view/format-time.ts";

const maxLines = 50_000;
const maxTailLines = 100;

/** What the nodes of the latest simulated run have logged. */
export class RunLog {
  #lines: { node: string; atMs: number; text: string }[] = [];

  /** Forgets the last run, and returns the function that records the next. */
  restart(): (node: string, atMs: number, text: string) => void {
    this.#lines = [];
    return (node, atMs, text) => {
      if (this.#lines.push({ node, atMs, text }) > maxLines) this.#lines.splice(0, maxLines / 2);
    };
  }

  /** Returns a node's last lines up to a time, oldest first. */
  tail(node: string, untilMs: number): readonly string[] {
    return this.#lines
      .filter((line) => line.node === node && line.atMs <= untilMs)
      .slice(-maxTailLines)
      .map(({ atMs, text }) => `${formatTime(atMs, undefined)} ${text}`);
  }
}
