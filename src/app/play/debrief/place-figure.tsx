import { Suspense, useEffect, useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import { fullDisclosure, selectDevice } from '#cluster-view';
import type { PortId, World } from '#domain';
import { findCableAtPort } from '#domain/selectors';
import { listCableEnds, type Place, type Session } from '#session';
import { lazyView } from '#ui';
import { createFrozenSession } from '../../game/frozen-session.ts';
import { getSelectionStore } from '../../game/selection.ts';
import { ErrorBoundary } from '../../shell/error-boundary.tsx';
import { useRoomScene } from '../rack-room/use-room-scene.ts';
import { formatSimulatedClock } from '../room/clock-text.ts';
import { loadConsoles } from '../room/load-consoles.ts';

const ClusterObjectCloseUp = lazyView(async () => (await loadConsoles()).ClusterObjectCloseUp);

interface Props<P extends Place = Place> {
  readonly session: Session;
  readonly world: World;
  readonly place: P;
}

/** Shows one device in the rack, or one object in Cluster Administrator, as it was in `world`. */
export function PlaceFigure({ session, world, place }: Props) {
  const { t } = useTranslation('debrief');
  const time = formatSimulatedClock(world, world.now);
  const caption = t(place.view === 'rack' ? 'moment.room' : 'moment.cluster', { time });
  return (
    <figure className="place-figure">
      {/* The text beside it says the same, and the replay offers both views with their controls. */}
      <div className="place-figure-view" inert>
        <ErrorBoundary name={caption}>
          <Suspense>
            {place.view === 'rack' ? (
              <RackCloseUp session={session} world={world} place={place} />
            ) : (
              <ClusterObjectCloseUp world={world} id={place.id} label={caption} />
            )}
          </Suspense>
        </ErrorBoundary>
      </div>
      <figcaption className="debrief-when">{caption}</figcaption>
    </figure>
  );
}

const ignore = () => {};
const WATCH_ONLY = {
  isReadOnly: true,
  onOpenScreen: ignore,
  onUnavailable: ignore,
  onSideChange: ignore,
  onCabling: ignore,
};

/** In pixels. A lower figure shows only one end of a cable, because the ports would be unreadable. */
const MIN_HEIGHT_FOR_CABLE = 240;

function RackCloseUp({ session, world, place }: Props<Extract<Place, { view: 'rack' }>>) {
  const { device, part, isPowerButton } = place;
  const snapshot = useMemo(() => createFrozenSession(session, world).session, [session, world]);
  const { box, scene, trouble } = useRoomScene(snapshot, fullDisclosure, WATCH_ONLY);
  useEffect(() => {
    if (scene === null) return;
    scene.setView(isPowerButton ? 'front' : 'rear');
    getSelectionStore(snapshot).set(part === null ? selectDevice(world, device) : { kind: 'part', id: part });
    const cable = findCableAtPort(world, part as PortId);
    const isTall = (box.current?.clientHeight ?? 0) >= MIN_HEIGHT_FOR_CABLE;
    const ends = cable && isTall ? listCableEnds(world, cable.from, cable.to) : [];
    scene.zoomToDevice(device, ...ends.flatMap((end) => end?.id ?? []));
  }, [box, scene, snapshot, world, device, part, isPowerButton]);
  return <div className="place-figure-rack" data-unavailable={trouble !== null} ref={box} />;
}
