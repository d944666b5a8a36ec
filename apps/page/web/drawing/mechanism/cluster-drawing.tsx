import type { ComponentChildren } from "preact";
import { useContext } from "preact/hooks";
import { describeDrawing } from "../../../src/mechanism/drawing/view-drawing.ts";
import { classes } from "../../ui/classes.ts";
import { LinkButton, MemberBox, TitledBox } from "./boxes.tsx";
import { Database } from "./database.tsx";
import { DrawingRegion } from "./drawing-region.tsx";
import { Row, type RowsProps } from "./node-row.tsx";
import { MomentContext, ShownPart } from "./shown-part.tsx";

/** lnd's nodes, one row each, between their clients and their database. Every view draws this. */
export function ClusterDrawing({
  children,
  ...props
}: RowsProps & { children?: ComponentChildren }) {
  const { drawing, onLink } = props;
  const { clients, rows, etcd, database, peers, others, otherMembers } = drawing;
  const named = Object.keys(useContext(MomentContext).shows);
  const hidesKeepAlives = named.length > 0 && !named.some((part) => part.endsWith(".keepAlive"));
  // A channel joins its peer to the nodes, so both are drawn on the side without the database.
  const hasChannel = peers.some(({ shows }) => shows === "channel");
  const peerBoxes = peers.map((peer) => (
    <TitledBox key={peer.shows} part={peer} class="service-box" aria-hidden="true" />
  ));
  const memberLinks = drawing.memberLinks.filter(({ isPartitioned }) => onLink || isPartitioned);
  return (
    <DrawingRegion sentences={describeDrawing(drawing)}>
      <div
        class={classes(
          "mechanism-grid",
          drawing.isWhole && "is-whole",
          drawing.isLive && "is-live",
          clients && "has-clients",
          rows.some(({ member }) => member) && "has-members",
          etcd && "has-election",
          named.length > 0 && "is-narrated",
        )}
        style={{ "--rows": rows.length }}
      >
        {clients && <TitledBox part={clients} class="service-box clients" aria-hidden="true" />}
        {hasChannel && <div class="channel-side">{peerBoxes}</div>}
        <div class="mechanism-row headings" aria-hidden="true">
          {rows.some(({ probe }) => probe) && <span class="probes-title">readiness probe</span>}
          <span class="nodes-title">{drawing.nodesTitle}</span>
          <span class="links-title">{!hidesKeepAlives && drawing.linksTitle}</span>
          <ShownPart as="span" part={etcd} class="etcd-title" />
        </div>
        <div class="mechanism-rows">
          {rows.map((row) => (
            <Row key={row.box.shows} {...props} row={row} />
          ))}
        </div>
        <div class="mechanism-row footer">
          {others && (
            <span class="nodes-title" aria-hidden="true">
              {others}
            </span>
          )}
          {otherMembers.length > 0 && (
            <div class="other-members">
              {otherMembers.map((member) => (
                <MemberBox key={member.shows} part={member} controls={props} />
              ))}
            </div>
          )}
        </div>
        {memberLinks.length > 0 && (
          <div class="member-links">
            {memberLinks.map((link) => (
              <span key={link.name} class={classes(link.isPartitioned && "is-cut")}>
                {link.ends[0]} <i /> <LinkButton link={link} onLink={onLink} /> {link.ends[1]}
              </span>
            ))}
          </div>
        )}
        {database && (
          <div class="stores">
            <Database part={database} canOpen={drawing.isWhole} />
            {!hasChannel && peerBoxes}
          </div>
        )}
      </div>
      {children}
    </DrawingRegion>
  );
}
