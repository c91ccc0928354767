import { type ReactNode, useState } from 'react';

/** A part of a review or a result that opens on request. Its content is rendered only while it is open. */
export function FoldedSection(props: { readonly title: string; readonly children: ReactNode }) {
  const [isOpen, setOpen] = useState(false);
  return (
    <details
      open={isOpen}
      onToggle={(event) => event.target === event.currentTarget && setOpen(event.currentTarget.open)}
    >
      <summary>{props.title}</summary>
      {isOpen && <div className="debrief-section">{props.children}</div>}
    </details>
  );
}
