import { useState } from "preact/hooks";
import type { LndDrawing, NodeRow } from "../../../src/mechanism/drawing/view-drawing.ts";
import { asButton } from "../../ui/button.tsx";
import { QueuedKey } from "./gauges.tsx";
import { PartDialog } from "./part-dialog.tsx";

/** A node's keys in etcd. A click lists the whole queue, and the flags with which the node joins it. */
export function ElectionKeys(props: {
  row: NodeRow;
  election: LndDrawing["election"];
  step: number | undefined;
}) {
  const { row, election, step } = props;
  const [isOpen, setOpen] = useState(false);
  const role = election ? asButton(() => setOpen(true)) : { "aria-hidden": true };
  return (
    <>
      <div {...role} class="key-boxes" data-step={step}>
        {row.keys.map((key) => (
          <QueuedKey key={key.place ?? 0} part={key} />
        ))}
      </div>
      {isOpen && election && (
        <PartDialog title="The election in etcd" onClose={() => setOpen(false)}>
          <p>
            Each node stores its <code>cluster.id</code> under the election prefix, in a key that is
            named after its lease. The oldest key wins.
          </p>
          <pre>
            {election.queue.map(({ lease, node }) => `…/${lease}  ${node}`).join("\n") ||
              "(no keys)"}
          </pre>
          <p>
            lnd joins the election with <code>--db.etcd.host</code> and these flags:
          </p>
          <pre>
            {[
              "enable-leader-election",
              "leader-elector=etcd",
              `leader-session-ttl=${election.ttlSeconds}`,
              `id=${row.box.shows}`,
            ]
              .map((flag) => `--cluster.${flag}`)
              .join("\n")}
          </pre>
        </PartDialog>
      )}
    </>
  );
}
