import {
  type Dispatch,
  type ReactNode,
  type SetStateAction,
  Suspense,
  useDeferredValue,
  useEffect,
  useRef,
  useState,
} from 'react';
import { useTranslation } from 'react-i18next';
import type { Disclosure } from '#cluster-view';
import type { PortId } from '#domain';
import { rows } from '#domain/selectors';
import type { RackSide, SelectedCableKind } from '#rack/model';
import type { RackScene } from '#rack/scene';
import type { Session } from '#session';
import { useMinWidth } from '#ui';
import { ActionButton } from '../../shell/controls/button.tsx';
import { ErrorBoundary } from '../../shell/error-boundary.tsx';
import { ReportProblemButton } from '../../shell/problem/report-button.tsx';
import { LazyClusterDisplay } from '../cluster-view/lazy-cluster-display.ts';
import { getCartItemId } from './cart-offers.ts';
import { PortLabelOverlay } from './port-label-overlay.tsx';
import type { PortOrPowerButton } from './port-or-power-button.ts';
import { RackLandmarks } from './rack-landmarks.tsx';
import { type RoomLayoutChoice, RoomLayoutSwitch, SIDE_BY_SIDE_MIN_WIDTH } from './room-layout.tsx';
import { RoomToolbar } from './room-toolbar.tsx';
import { type RoomCallbacks, type RoomSceneError, useRoomScene } from './use-room-scene.ts';
import './room.css';

/** Lets other components control the rack room view. */
export interface RoomHandle {
  showPort(port: PortId): void;
  flip(): void;
  fit(): void;
  side(): RackSide;
  /** Returns the number of CSS pixels per mm. */
  zoom(): number;
  /** Returns the target's center in page coordinates, or null if it is not visible from this side. */
  screenPositionOf(place: PortOrPowerButton): { readonly x: number; readonly y: number } | null;
}

interface RoomPaneProps extends RoomCallbacks {
  readonly session: Session;
  readonly disclosure: Disclosure;
  readonly layout: RoomLayoutChoice;
  /** If false, only the racks are shown, whatever the layout. */
  readonly hasClusterView?: boolean;
  /** Shown beside the racks if there is no cluster view. Null reserves the space. */
  readonly aside?: ReactNode;
  /** The part to show if `both` does not fit. Defaults to the racks. */
  readonly narrowLayout?: 'cluster';
  /** If it is set, a bar above the room offers the layouts. */
  readonly onLayout?: (layout: RoomLayoutChoice) => void;
  /** Called with the handle when the scene is ready, and with null when it is destroyed. */
  readonly onReady: (handle: RoomHandle | null) => void;
  /** Hides the cable selector and the spares cart, as in the debrief. */
  readonly isReadOnly?: boolean;
  /** Opens the parts shelf. */
  readonly onParts?: () => void;
  /** Opens the wiring list. */
  readonly onWiring?: (() => void) | undefined;
}

/**
 * The racks with their toolbar, and the cluster view. If the racks cannot be drawn, a notice replaces
 * them and `onUnavailable` is called.
 */
export function RoomPane(props: RoomPaneProps) {
  const { t } = useTranslation('cluster-view');
  const { session, disclosure, hasClusterView = true } = props;
  const [side, setSide] = useState<RackSide>('rear');
  const [isCabling, setCabling] = useState(false);
  const { box, scene, trouble } = useRoomScene(session, disclosure, {
    ...props,
    onSideChange: setSide,
    onCabling: () => setCabling(props.isReadOnly !== true),
  });
  const [cable, setCable] = useState<SelectedCableKind>('auto');
  const [hasNames, setHasNames] = useState(false);
  const room = useRef<HTMLDivElement>(null);
  const isWide = useMinWidth(room, SIDE_BY_SIDE_MIN_WIDTH);
  const fallback = props.narrowLayout ?? 'rack';
  const fitting = props.layout === 'both' && !isWide ? fallback : props.layout;
  const layout = hasClusterView ? fitting : 'rack';
  // Choosing the part that replaces `both` in a narrow room keeps `both` as the choice for a wider one.
  const chooseLayout = (next: RoomLayoutChoice) =>
    props.onLayout?.(!isWide && next === fallback ? 'both' : next);
  useEffect(() => scene?.setView(side), [scene, side]);
  useEffect(() => scene?.setCable(cable), [scene, cable]);
  useRoomHandle(scene, setSide, props);
  // The display follows the racks. Deferring it avoids React's 300 ms delay after a Suspense fallback.
  const hasDisplay = useDeferredValue(trouble !== 'noCode' && (scene !== null || trouble !== null));
  // A lost WebGL context may be restored, so keep the canvas mounted in that case.
  const hasCanvas = trouble === null || trouble === 'lostContext';
  return (
    <div
      className="room"
      data-layout={layout}
      data-has-aside={props.aside !== undefined}
      data-monitored={disclosure.clusterStates || disclosure.nlbStates}
      ref={room}
    >
      {hasClusterView && props.onLayout && (
        <RoomLayoutSwitch layout={layout} isWide={isWide} onLayout={chooseLayout} />
      )}
      <div className="room-racks" aria-busy={scene === null && trouble === null}>
        {trouble !== null && <RoomUnavailable error={trouble} onWiring={props.onWiring} />}
        {hasCanvas && (
          <div className="room-canvas" data-read-only={props.isReadOnly} ref={box} aria-hidden="true" />
        )}
        {scene !== null && props.isReadOnly !== true && <RackLandmarks scene={scene} />}
        {hasNames && scene !== null && <PortLabelOverlay scene={scene} session={session} />}
        {hasCanvas && layout !== 'cluster' && (
          <RoomToolbar
            side={side}
            cables={isCabling ? listCableKinds(session) : []}
            cable={cable}
            showsLabels={hasNames}
            onFlip={() => setSide(otherSide)}
            onCable={setCable}
            onToggleLabels={() => setHasNames(!hasNames)}
            onZoom={(factor) => scene?.zoomBy(factor)}
            devices={rows(session.frame().world, 'device')}
            onFit={() => scene?.fit()}
            onZoomToDevice={(device) => scene?.zoomToDevice(device)}
            onParts={hasShelf(session) ? props.onParts : undefined}
            onWiring={props.onWiring}
          />
        )}
      </div>
      {props.aside}
      <ErrorBoundary name={t('title')}>
        <Suspense>
          {hasDisplay && layout !== 'rack' && (
            <LazyClusterDisplay session={session} disclosure={disclosure} isInRoom />
          )}
        </Suspense>
      </ErrorBoundary>
    </div>
  );
}

const otherSide = (side: RackSide): RackSide => (side === 'rear' ? 'front' : 'rear');

/** Passes a handle for the scene to `onReady`. */
function useRoomHandle(
  scene: RackScene | null,
  setSide: Dispatch<SetStateAction<RackSide>>,
  props: RoomPaneProps,
): void {
  const latest = useRef(props);
  latest.current = props;
  useEffect(() => {
    if (scene === null) return;
    latest.current.onReady({
      showPort: (port) => {
        setSide('rear');
        scene.setView('rear');
        scene.zoomToPort(port);
      },
      flip: () => setSide(otherSide),
      fit: () => scene.fit(),
      side: () => scene.view(),
      zoom: () => scene.zoom(),
      screenPositionOf: (place) => locate(scene, latest.current.session, place),
    });
    return () => latest.current.onReady(null);
  }, [scene, setSide]);
}

/** For an item on another page of the cart, this returns the button that turns the page. */
function locate(scene: RackScene, session: Session, place: PortOrPowerButton) {
  if (typeof place === 'string') return scene.screenPositionOf({ kind: 'port', port: place });
  if ('power' in place) return scene.screenPositionOf({ kind: 'power', device: place.power });
  if ('breaker' in place) return scene.screenPositionOf({ kind: 'breaker', device: place.breaker });
  if ('part' in place) return scene.screenPositionOf({ kind: 'part', part: place.part });
  if ('cart' in place) return scene.screenPositionOf({ kind: 'cart' });
  const item = getCartItemId(session.frame().world, place.spare);
  return scene.screenPositionOf({ kind: 'cartItem', item }) ?? scene.screenPositionOf({ kind: 'cartPager' });
}

/**
 * Explains why the rack room is unavailable. Offers a reload because some browsers never retry a failed
 * import.
 */
function RoomUnavailable({
  error,
  onWiring,
}: { readonly error: RoomSceneError } & Pick<RoomPaneProps, 'onWiring'>) {
  const { t } = useTranslation(['app', 'room']);
  return (
    <div className="app-notice room-unavailable" data-trouble={error}>
      <p>{t(`room:rackTools.${error}`)}</p>
      <ActionButton onPress={() => globalThis.location.reload()}>{t('crash.reload')}</ActionButton>{' '}
      <ReportProblemButton problem={{ error: `Rack room unavailable: ${error}` }} />{' '}
      {onWiring !== undefined && error !== 'lostContext' && (
        <ActionButton className="room-wiring" onPress={onWiring}>
          {t('room:wiring.open')}
        </ActionButton>
      )}
    </div>
  );
}

const hasShelf = ({ level: { setup } }: Session): boolean =>
  setup.shelf !== undefined && setup.shelf.devices.length + setup.shelf.cards.length > 0;

const cableKinds = ['auto', 'lan', 'crossover', 'fc', 'scsi', 'power'] as const;

/** Omits SCSI unless an installed device or a part on the shelf has such a port. */
function listCableKinds({ level }: Session): readonly SelectedCableKind[] {
  const { devices, shelf } = level.setup;
  const ports = [...devices, ...(shelf?.devices ?? [])].flatMap((device) => device.ports);
  const hasScsi = [...ports, ...(shelf?.cards ?? [])].some(({ portKind }) => portKind === 'scsi');
  return cableKinds.filter((kind) => hasScsi || kind !== 'scsi');
}
