import { useMemo, useRef } from 'react';
import type { Disclosure } from '#cluster-view';
import type { Session } from '#session';
import { useElementSize } from '../../shell/use-element-size.ts';
import { useWallDisplay, useWallLayout } from './use-wall.ts';
import './cluster-picture.css';

/** The display height for which the drawing is laid out. It keeps the text close to its normal size. */
const LAYOUT_HEIGHT_PX = 620;

/**
 * A read-only cluster view that follows a session. It fills the available width and is as tall as its
 * drawing. Load the `game` translations before rendering it.
 */
export function ClusterPicture(props: { readonly session: Session; readonly disclosure: Disclosure }) {
  const { session, disclosure } = props;
  const frame = useRef<HTMLDivElement>(null);
  const { width } = useElementSize(frame);
  const size = useMemo(() => ({ width, height: LAYOUT_HEIGHT_PX }), [width]);
  const { layout } = useWallLayout(session, disclosure, null, size);
  const wall = useWallDisplay(session, layout?.drawing ?? null);
  const objects = layout?.hotspots.map(({ description }) => description) ?? [];
  return (
    <div className="cluster-picture" ref={frame}>
      <div ref={wall} aria-hidden="true" />
      <p className="u-hidden">{[layout?.summary, ...objects].join('\n')}</p>
    </div>
  );
}
