import { useState } from 'react';
import type { Disclosure } from '#cluster-view';
import type { Session } from '#session';
import type { RoomLayoutChoice } from './room-layout.tsx';
import { RoomPane } from './room-pane.tsx';

const ignore = () => {};

/** A room that is only watched. Its layout does not affect the user's settings. */
export function ReadOnlyRoom(props: {
  readonly session: Session;
  readonly disclosure: Disclosure;
  readonly initialLayout: RoomLayoutChoice;
  readonly hasClusterView?: boolean;
  readonly narrowLayout?: 'cluster';
}) {
  const { initialLayout, ...shared } = props;
  const [layout, setLayout] = useState(initialLayout);
  return (
    <RoomPane
      {...shared}
      layout={layout}
      onLayout={setLayout}
      onOpenScreen={ignore}
      onReady={ignore}
      onUnavailable={ignore}
      isReadOnly
    />
  );
}
