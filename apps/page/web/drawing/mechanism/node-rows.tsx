import { useContext } from "preact/hooks";
import type { Part, ServiceBox } from "../../../src/mechanism/drawing/drawing-input.ts";
import type { LinkView } from "../../../src/mechanism/drawing/link-parts.ts";
import type { LndDrawing, NodeRow } from "../../../src/mechanism/drawing/view-drawing.ts";
import { classes } from "../../ui/classes.ts";
import { Gauge, QueuedKey, TimerRing } from "./gauges.tsx";
import { MomentContext, ShownPart } from "./shown-part.tsx";

interface NodeRowsProps {
  readonly drawing: LndDrawing;
  /** The parts that any moment of the lesson names. */
  readonly parts: readonly string[];
  readonly isPlaying: boolean;
}

/** lnd's nodes, one row each, between their clients and their database. */
export function NodeRows(props: NodeRowsProps) {
  const { clients, rows, etcd, stores, others, otherMembers, nodesTitle, linksTitle } =
    props.drawing;
  const named = Object.keys(useContext(MomentContext).shows);
  const hidesKeepAlives = named.length > 0 && !named.some((part) => part.endsWith(".keepAlive"));
  const hasMembers = rows.some(({ member }) => member !== undefined);
  return (
    <div
      class={classes(
        "mechanism-grid",
        clients && "has-clients",
        hasMembers && "has-members",
        etcd && "has-election",
        named.length > 0 && "is-narrated",
      )}
      aria-hidden="true"
    >
      {clients && <TitledBox part={clients} class="service-box clients" />}
      <div class="mechanism-row headings">
        <span class="nodes-title">{nodesTitle}</span>
        <span class="links-title">{!hidesKeepAlives && linksTitle}</span>
        <ShownPart as="span" part={etcd} class="etcd-title" />
      </div>
      <div class="mechanism-rows">
        {rows.map((row) => (
          <Row key={row.box.shows} {...props} row={row} />
        ))}
      </div>
      <div class="mechanism-row footer">
        {others && <span class="nodes-title">{others}</span>}
        {otherMembers.length > 0 && (
          <div class="other-members">
            {otherMembers.map((member) => (
              <TitledBox key={member.shows} part={member} class="member-box" />
            ))}
          </div>
        )}
      </div>
      {stores.length > 0 && (
        <div class="stores">
          {stores.map((store) => (
            <TitledBox key={store.shows} part={store} class="service-box" />
          ))}
        </div>
      )}
    </div>
  );
}

function TitledBox(props: { part: Part & Partial<ServiceBox>; class: string }) {
  const { shows, title = shows, text, entries } = props.part;
  return (
    <ShownPart {...props}>
      <strong>{title}</strong>
      {entries?.map((entry) => (
        <b key={entry} class="entry">
          {entry}
        </b>
      ))}
      <span>{text}</span>
    </ShownPart>
  );
}

function Row({ row, drawing, parts, isPlaying }: NodeRowsProps & { row: NodeRow }) {
  const { box, wallet, session, leaderCheck, link, member, keys, request, probe } = row;
  // A short window reduces a node that the lesson never names to one line.
  const isMinor = parts.length > 0 && !parts.some((part) => part.split(".")[0] === box.shows);
  return (
    <div class={classes("mechanism-row", isMinor && "minor")} data-link={link.states[0]}>
      {drawing.clients && (
        <div class="route">
          {request ? (
            <ShownPart part={request} class="traffic">
              <span>{request.text || null}</span>
            </ShownPart>
          ) : (
            <div class="traffic is-unused" />
          )}
          <ShownPart as="span" part={probe} class="probe-result" />
        </div>
      )}
      <ShownPart
        part={box}
        inner={[wallet, row.channelCopy, session, leaderCheck]}
        class="node-box"
        data-node={box.shows}
        data-look={box.look}
      >
        <div class="role">
          <strong>{box.shows}</strong>
          <span class="role-name">{box.text}</span>
          {box.note && <code>{box.note}</code>}
          <ShownPart as="code" part={wallet} class="wallet-state" />
        </div>
        <ShownPart as="span" part={row.channelCopy} class="entry channel-copy" />
        {session && <Gauge label="Session" part={session} isOptional />}
        {leaderCheck && <TimerRing part={leaderCheck} isOptional />}
      </ShownPart>
      <LinkToEtcd link={link} isPlaying={isPlaying} />
      {member && <TitledBox part={member} class="member-box" />}
      {keys.length > 0 && (
        <div class="key-boxes">
          {keys.map((key) => (
            <QueuedKey key={key.place ?? 0} part={key} />
          ))}
        </div>
      )}
    </div>
  );
}

function LinkToEtcd({ link, isPlaying }: { link: LinkView; isPlaying: boolean }) {
  const { shows } = useContext(MomentContext);
  const { keepAlives, backoff, watch } = link;
  // A working link needs a caption only while a sentence is about it.
  const isCaptioned = link.shows in shows && link.states.includes("connected");
  const caption = isCaptioned ? "connected" : link.text;
  const latest = keepAlives?.marks.at(-1);
  return (
    <ShownPart part={link} inner={[keepAlives, backoff, watch]} class="etcd-link" isOptional>
      <div class="line">
        {/* A new key replaces the element, which starts its animation. */}
        {latest && (
          <i
            key={latest.sentMs}
            class={classes("packet", !isPlaying && "is-still")}
            data-result={latest.state}
          />
        )}
      </div>
      <ShownPart part={keepAlives} class="keep-alives" isOptional>
        {keepAlives?.marks.map(({ sentMs, time, state }) => (
          <div key={sentMs} data-result={state}>
            <span>{time}</span>
            <span>{state}</span>
            <svg viewBox="0 0 14 14" aria-hidden="true">
              <path
                d={["lost", "refused"].includes(state) ? "M2 2l10 10M12 2L2 12" : "M2 2l10 5-10 5z"}
              />
            </svg>
          </div>
        ))}
      </ShownPart>
      <div class="link-status">
        {backoff ? (
          <TimerRing part={backoff} isOptional />
        ) : (
          caption !== "" && <span>{caption}</span>
        )}
        <ShownPart as="span" part={watch} class="watch" />
      </div>
    </ShownPart>
  );
}
