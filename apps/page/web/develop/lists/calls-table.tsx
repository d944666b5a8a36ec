import type { LabCall } from "@leaderlab/lnd-sim";
import { useState } from "preact/hooks";
import { describeConnection } from "../../../src/develop/connection.ts";
import { describeStatus, hasFailed, summarizeCall } from "../../../src/develop/describe-call.ts";
import { formatAge, formatElapsed } from "../../../src/develop/format.ts";
import { Button } from "../../ui/button.tsx";
import { classes } from "../../ui/classes.ts";
import { Segmented } from "../../ui/fields.tsx";
import { CodeBlock } from "../code-block.tsx";
import { useLab } from "../use-lab.ts";

const columns = ["When", "Method", "Details", "Status", "Duration"];

/** The app's latest calls. While the table has the focus, new calls wait, so that it can be read. */
export function CallsTable() {
  const { calls } = useLab();
  const [filter, setFilter] = useState("all");
  const [expandedId, setExpandedId] = useState<number>();
  const [held, setHeld] = useState<readonly LabCall[]>();
  const latest = new Map(calls.map((call) => [call.id, call]));
  const shown = held?.map((call) => latest.get(call.id) ?? call) ?? calls.toReversed();
  const newCount = calls.filter(({ id }) => id > (shown[0]?.id ?? 0)).length;
  const errors = shown.filter(hasFailed);
  const rows = filter === "all" ? shown : errors;
  const filters = [
    ["all", `All ${shown.length}`],
    ["errors", `Errors ${errors.length}`],
  ] as const;
  const hasSeveralNodes = new Set(shown.map(({ node }) => node)).size > 1;
  return (
    <div>
      <div class="call-filter">
        <p class="quiet">Select a call to see its request and response.</p>
        <span>
          {newCount > 0 && <Button onClick={() => setHeld(undefined)}>Show {newCount} new</Button>}
        </span>
        <Segmented label="Filter" choices={filters} value={filter} onChange={setFilter} />
      </div>
      {rows.length === 0 ? (
        <p class="quiet empty">{filter === "all" ? "No calls yet." : "No errors."}</p>
      ) : (
        <table
          class="calls"
          onFocusIn={() => setHeld(shown)}
          onFocusOut={({ currentTarget, relatedTarget }) => {
            // Switching to another window leaves the active element as it is.
            const focused = (relatedTarget as Node | null) ?? document.activeElement;
            if (!currentTarget.contains(focused)) setHeld(undefined);
          }}
        >
          <thead>
            <tr>
              {columns.map((name) => (
                <th key={name} scope="col">
                  {name}
                </th>
              ))}
            </tr>
          </thead>
          {rows.map((call) => (
            <CallRows
              key={call.id}
              call={call}
              showsNode={hasSeveralNodes}
              isExpanded={call.id === expandedId}
              onToggle={() => setExpandedId(call.id === expandedId ? undefined : call.id)}
            />
          ))}
        </table>
      )}
    </div>
  );
}

interface CallRowsProps {
  readonly call: LabCall;
  readonly showsNode: boolean;
  readonly isExpanded: boolean;
  readonly onToggle: () => void;
}

const revealGroup = (row: Element | null) =>
  void row?.parentElement?.scrollIntoView({ block: "nearest" });

function CallRows({ call, showsNode, isExpanded, onToggle }: CallRowsProps) {
  const { nodes, unixMs } = useLab().connections;
  const callee = nodes.find(({ name }) => name === call.node);
  const nodeName = callee ? describeConnection(callee, nodes) : call.node;
  const responseTitle = call.responses > 1 ? `Latest of ${call.responses} responses` : "Response";
  const transport = call.transport === "rest" ? "REST" : "gRPC";
  return (
    <tbody class={hasFailed(call) ? "failed" : classes(call.notice !== null && "flagged")}>
      <tr onClick={onToggle}>
        <td class="when">{formatAge(unixMs - call.unixMs)}</td>
        <td class="method">
          <Button aria-expanded={isExpanded}>{call.method}</Button>
          {showsNode && <span class="quiet"> {nodeName}</span>}
        </td>
        <td class="details">{summarizeCall(call)}</td>
        <td class="status">{describeStatus(call)}</td>
        <td class="duration">{formatElapsed(call.durationMs)}</td>
      </tr>
      {isExpanded && (
        <tr ref={revealGroup} class="expanded">
          <td colSpan={columns.length}>
            <p class="quiet">
              To {nodeName} over {transport}. Bytes are shown in hex.
              {call.isTruncated && " Long lists and values are cut short."}
            </p>
            {call.error !== null && <p>{`${call.status}: ${call.error}`}</p>}
            <div class="messages">
              <Message title="Request" json={call.request} />
              <Message title={responseTitle} json={call.response} />
            </div>
          </td>
        </tr>
      )}
    </tbody>
  );
}

function Message({ title, json }: { title: string; json: object | null }) {
  return (
    <div>
      <h3>{title}</h3>
      <CodeBlock name={title} text={json === null ? "None" : JSON.stringify(json, undefined, 2)} />
    </div>
  );
}
