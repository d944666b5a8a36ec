import { workInTurns } from "@leaderlab/clock";
import type {
  ChainBlock,
  Ledger,
  ReorgOutcome,
  ReplacementKind,
  TxOutput,
} from "@leaderlab/ledger";
import { type CallableNode, ChannelNetwork } from "./channel-network.ts";

/** The chain and channels of simulated nodes, which a ledger holds. */
export class LabNetwork extends ChannelNetwork {
  readonly #ledger: Ledger;

  constructor(ledger: Ledger, nodes: () => readonly CallableNode[]) {
    super(ledger, nodes);
    this.#ledger = ledger;
  }

  /** Mines blocks, one by default. Throws a `LedgerError` for an invalid count. */
  mine(blocks = 1): readonly Pick<ChainBlock, "height" | "hash">[] {
    this.requireChain("mine");
    return this.#ledger.mine(blocks).map(({ height, hash }) => ({ height, hash }));
  }

  setFeeRate(satPerVbyte: number): void {
    this.#ledger.fees.setRate(satPerVbyte);
  }

  protected async mineBlocks(
    blocks: number,
    script?: string,
    exclude?: readonly string[],
  ): Promise<void> {
    await workInTurns(this.#ledger.miner.mineInSteps(blocks, script, exclude));
  }

  protected send(outputs: readonly TxOutput[], confirmed: boolean): string {
    const [{ script, amount }, ...others] = outputs as [TxOutput, ...TxOutput[]];
    const { txid } = this.#ledger.deposit(script, amount, others);
    if (confirmed) this.#ledger.mine(1);
    return txid;
  }

  protected replace(txid: string, how: ReplacementKind): string {
    return this.#ledger.replacements.replace(txid, how).txid;
  }

  protected reorganize(depth: number, outcome: ReorgOutcome): void {
    this.#ledger.miner.reorg(depth, outcome);
  }

  protected confirm(blocks: number): void {
    this.mine(blocks);
    this.catchUp();
  }

  /** Ends all lag, so that a lab's channels are ready for payments. Gossip takes one round per hop. */
  protected catchUp(): void {
    let hadLag = true;
    while (hadLag) hadLag = this.#ledger.nodes.filter((node) => node.catchUp?.()).length > 0;
  }

  protected getAddress(pubkey: string): string | undefined {
    return this.#ledger.nodeOf(pubkey)?.address;
  }
}
