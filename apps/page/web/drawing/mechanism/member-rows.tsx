import type { ClientView } from "../../../src/scene/clients/client-parts.ts";
import {
  type ClientsDrawing,
  describeClientsDrawing,
  type MemberRow,
} from "../../../src/scene/clients/view-clients-drawing.ts";
import { classes } from "../../ui/classes.ts";
import { DrawingRegion } from "./drawing-region.tsx";
import { QueuedKey } from "./gauges.tsx";
import { ShownPart } from "./shown-part.tsx";

const entryStates = {
  uncommitted: "not committed",
  committed: "committed",
  discarded: "discarded",
  missing: "no entry",
};

/** etcd's members, one row each: its clients, their requests, the member, and links or keys. */
export function MemberRows({ drawing }: { drawing: ClientsDrawing }) {
  const { etcd, keysTitle, rows, namesRequests } = drawing;
  const hasKeys = keysTitle !== undefined;
  return (
    <DrawingRegion sentences={describeClientsDrawing(drawing)}>
      <div
        class={classes(
          "mechanism-grid of-clients",
          hasKeys && "has-keys",
          namesRequests && "has-requests",
        )}
        aria-hidden="true"
      >
        <div class="member-row headings">
          <span>clients</span>
          <ShownPart as="span" part={etcd} class="etcd-title" />
          {hasKeys && <span class="keys-title">{keysTitle}</span>}
        </div>
        <div class="member-rows">
          {rows.map((row) => (
            <Row key={row.box.shows} {...row} />
          ))}
        </div>
      </div>
    </DrawingRegion>
  );
}

function Row({ box, log, values, clients, links }: MemberRow) {
  return (
    <div class="member-row">
      <div class="callers">
        {clients.map((client) => (
          <Caller key={client.box.shows} client={client} />
        ))}
      </div>
      <ShownPart
        part={box}
        inner={[log, ...values]}
        class="member-box replica"
        data-member={box.shows}
      >
        <div class="role">
          <strong>{box.shows}</strong>
          {box.text !== "" && <span class="role-name">{box.text}</span>}
        </div>
        <ShownPart part={log} class="raft-log">
          <span>log</span>
          {log?.slots.map(({ label, state }, slot) => (
            <div key={slot} data-entry={state}>
              {label !== "" && <code>{label}</code>}
              <span>{entryStates[state]}</span>
            </div>
          ))}
        </ShownPart>
        {values.map((value) => (
          <ShownPart key={value.label} part={value} class="stored-value">
            <span>{value.label}</span>
            <b>{value.text}</b>
            {value.note !== undefined && <span>{value.note}</span>}
          </ShownPart>
        ))}
      </ShownPart>
      <div class="peer-links">
        {links.map((link) => (
          <ShownPart
            key={link.span}
            part={link}
            inner={[link.vote]}
            class="peer-link"
            data-span={link.span}
          >
            <div>
              {link.text !== "" && <span class="link-name">{link.text}</span>}
              <ShownPart as="span" part={link.vote} class="vote" />
            </div>
          </ShownPart>
        ))}
      </div>
    </div>
  );
}

function Caller({ client: { box, token, request, key } }: { client: ClientView }) {
  return (
    <div class="caller">
      <ShownPart
        part={box}
        inner={[token]}
        class="node-box"
        data-node={box.shows}
        data-look={box.look}
      >
        <div class="role">
          <strong>{box.shows}</strong>
          <span class="role-name">{box.text}</span>
        </div>
        <ShownPart as="span" part={token} class="token" />
      </ShownPart>
      {request ? (
        // A new key replaces the element, which starts its animation.
        <ShownPart key={request.call} part={request} class="exchange">
          <span class="sent">{request.text}</span>
          <i />
          {request.hasReply && <i class="reply" />}
          <span class="outcome">
            {request.outcome}
            {request.delay && <span> {request.delay}</span>}
          </span>
        </ShownPart>
      ) : (
        <div class="exchange is-unused">
          <i />
        </div>
      )}
      {key && (
        <div class="key-boxes">
          <QueuedKey part={key} />
        </div>
      )}
    </div>
  );
}
