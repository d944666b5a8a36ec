import { isRepair, listPostgresButtons } from "../../src/available-actions.ts";
import { lacksBitcoind } from "../../src/develop/network-view.ts";
import { request } from "../runs/lab-api.ts";
import { LabNotices } from "../runs/lab-notices.tsx";
import { Button } from "../ui/button.tsx";
import { ActionResult, useLabAction } from "./lab-action.tsx";
import { useLab } from "./use-lab.ts";

/** Says what keeps the app's node from working, and offers to undo it. */
export function Notices() {
  const { view, snapshot } = useLab();
  const action = useLabAction();
  const send = (method: string, path: string, body: object) =>
    action.run(() => request(path, body, method).then(() => ""));
  const renderOutage = (effect: string, caption: string, path: string) => (
    <div key={path} class="result problem" role="status">
      <p>{effect}</p>
      <Button aria-disabled={action.isBusy} onClick={() => send("POST", `nodes/${path}`, {})}>
        {caption}
      </Button>
    </div>
  );
  return (
    <>
      <LabNotices snapshot={snapshot} send={send} />
      {view.nodes.some(lacksBitcoind) &&
        renderOutage(
          "Without its chain backend, your node cannot pay or use its coins, and exits after a few minutes.",
          "Start bitcoind",
          "bitcoind/start",
        )}
      {listPostgresButtons(snapshot.postgresStatus)
        .filter(({ action }) => isRepair(action))
        .map(({ caption, action: { verb } }) =>
          renderOutage(
            `Without its database, your app’s calls ${verb === "start" ? "fail" : "hang"}.`,
            caption,
            `postgres/${verb}`,
          ),
        )}
      {action.error && <ActionResult action={action} />}
    </>
  );
}
