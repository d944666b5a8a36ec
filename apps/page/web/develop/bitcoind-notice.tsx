import { Button } from "../ui/button.tsx";
import { useLabAction } from "./lab-action.tsx";
import { startBitcoind } from "./lab-commands.ts";

/** Says what a stopped bitcoind does to the app's node, and offers to start it. */
export function BitcoindNotice() {
  const action = useLabAction();
  const effect =
    "Without its chain backend, your node cannot pay or use its coins, and exits after a few minutes.";
  return (
    <div class="result problem" role="status">
      <p>{action.error?.message ?? effect}</p>
      <Button aria-disabled={action.isBusy} onClick={() => action.run(startBitcoind)}>
        Start bitcoind
      </Button>
    </div>
  );
}
