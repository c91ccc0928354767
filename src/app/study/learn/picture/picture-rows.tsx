import { useId } from 'react';
import type { Box, Link, Row } from './picture-model.ts';
import './picture.css';

/** A link that spans more of the width than this crosses others, so it needs more height. */
const CROSSING_SPAN = 0.35;

const toPercent = (fraction: number): string => `${(fraction * 100).toFixed(2)}%`;

/** Renders a picture as text in nested lists, so that it wraps, zooms and can be read aloud. */
export function PictureRows({ rows }: { readonly rows: readonly Row[] }) {
  return rows.map((row, index) =>
    'links' in row ? (
      // biome-ignore lint/suspicious/noArrayIndexKey: A row is identified by its position.
      <Links key={index} links={row.links} />
    ) : (
      // biome-ignore lint/suspicious/noArrayIndexKey: A row is identified by its position.
      <ul key={index} className="picture-row" data-footer={row.isFooter}>
        {row.boxes.map((box, column) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: A box is identified by its position.
          <li key={column} aria-hidden={box === null || undefined}>
            {box !== null && <BoxView box={box} />}
          </li>
        ))}
      </ul>
    ),
  );
}

function BoxView({ box: { title, lines = [], rows = [], tone, shape, subject } }: { readonly box: Box }) {
  return (
    <div className="picture-box" data-tone={tone} data-shape={shape} data-subject={subject}>
      <strong>{subject === undefined ? title : <mark>{title}</mark>}</strong>
      {lines.map((line) => (
        <p key={line.text} data-tone={line.tone}>
          {line.subject === undefined ? line.text : <mark>{line.text}</mark>}
        </p>
      ))}
      <PictureRows rows={rows} />
    </div>
  );
}

function Links({ links }: { readonly links: readonly Link[] }) {
  const isTall = links.some(
    ({ port, top, bottom }) => port !== undefined || Math.abs(top - bottom) > CROSSING_SPAN,
  );
  return (
    <div className="picture-links" data-tall={isTall}>
      <svg aria-hidden="true">
        {links.map((link) => (
          <LinkView key={`${link.top} ${link.bottom}`} link={link} />
        ))}
      </svg>
      <p className="u-hidden">{links.map(({ description }) => description).join(' ')}</p>
    </div>
  );
}

/** Returns how far along a broken link its mark is, clear of the port's name and of links that cross it. */
function getBreakPosition({ top, bottom, port, portAt }: Link): number {
  if (port !== undefined) return portAt === 'top' ? 0.7 : 0.3;
  return Math.abs(top - bottom) > CROSSING_SPAN ? 0.75 : 0.35;
}

function LinkView({ link }: { readonly link: Link }) {
  const { top, bottom, state, cable, arrow, port, portAt } = link;
  const id = useId();
  const pointAt = (share: number) => ({ x: toPercent(top + (bottom - top) * share), y: toPercent(share) });
  const isPortAtTop = portAt === 'top';
  return (
    <g data-cable={cable} data-state={state}>
      <marker
        id={id}
        viewBox="0 0 8 8"
        refX="7"
        refY="4"
        markerWidth="4"
        markerHeight="4"
        orient="auto-start-reverse"
      >
        <path d="M0 0L8 4L0 8z" />
      </marker>
      <line
        x1={toPercent(top)}
        y1="0"
        x2={toPercent(bottom)}
        y2="100%"
        markerStart={arrow === 'up' ? `url(#${id})` : undefined}
        markerEnd={arrow === 'down' ? `url(#${id})` : undefined}
      />
      {port !== undefined && (
        <text className="picture-port" dx="0.5em" {...pointAt(isPortAtTop ? 0.25 : 0.75)}>
          {port}
        </text>
      )}
      {state === 'broken' && (
        <text className="picture-break" {...pointAt(getBreakPosition(link))}>
          ×
        </text>
      )}
    </g>
  );
}
