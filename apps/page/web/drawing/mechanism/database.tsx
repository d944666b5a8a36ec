import { Fragment } from "preact";
import { useState } from "preact/hooks";
import {
  type DatabaseBox,
  databaseContents,
} from "../../../src/mechanism/drawing/database-parts.ts";
import { asButton } from "../../ui/button.tsx";
import { TitledBox } from "./boxes.tsx";
import { PartDialog } from "./part-dialog.tsx";

/** The database. A click explains what it holds and who can write to it. */
export function Database({ part, canOpen }: { part: DatabaseBox; canOpen: boolean }) {
  const [isOpen, setOpen] = useState(false);
  const role = canOpen ? asButton(() => setOpen(true)) : { "aria-hidden": true };
  return (
    <>
      <TitledBox {...role} part={part} class="service-box database" />
      {isOpen && (
        <PartDialog title={`${part.title}: ${part.subtitle}`} onClose={() => setOpen(false)}>
          <p>{part.about.join(" ")}</p>
          <dl>
            {Object.entries(databaseContents).map(([name, meaning]) => (
              <Fragment key={name}>
                <dt>{name}</dt>
                <dd>{meaning}</dd>
              </Fragment>
            ))}
          </dl>
          <h3>Who can write</h3>
          <ul>
            {part.access.map((line) => (
              <li key={line}>{line}</li>
            ))}
          </ul>
        </PartDialog>
      )}
    </>
  );
}
