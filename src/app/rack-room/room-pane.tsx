import { useCallback, useEffect, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { PortId } from '#domain';
import { rows } from '#domain/selectors';
import type { RackSide, SelectedCableKind } from '#rack/model';
import type { Session } from '#session';
import { PortLabelOverlay } from './port-label-overlay.tsx';
import type { PortOrPowerButton } from './port-or-power-button.ts';
import { RoomToolbar } from './room-toolbar.tsx';
import { type RoomCallbacks, type RoomSceneError, useRoomScene } from './use-room-scene.ts';
import './room.css';

/** Lets other components control the rack room view. */
export interface RoomHandle {
  showPort(port: PortId): void;
  flip(): void;
  fit(): void;
  side(): RackSide;
  /** Returns the target's center in page coordinates, or null if it is not visible from this side. */
  screenPositionOf(place: PortOrPowerButton): { readonly x: number; readonly y: number } | null;
}

/** The rack room canvas with its HTML toolbar. Without WebGL, shows a notice and calls `onUnavailable`. */
export function RoomPane(
  props: {
    readonly session: Session;
    /** Called with the handle when the scene is ready, and with null when it is destroyed. */
    readonly onReady: (handle: RoomHandle | null) => void;
    /** Hides the cable selector, as in the debrief. */
    readonly isReadOnly?: boolean;
    /** Opens the parts shelf. */
    readonly onParts?: () => void;
  } & RoomCallbacks,
) {
  const { session } = props;
  const { box, scene, trouble } = useRoomScene(session, props);
  const [side, setSide] = useState<'front' | 'rear'>('rear');
  const [cable, setCable] = useState<SelectedCableKind>('auto');
  const [hasNames, setHasNames] = useState(false);

  useEffect(() => scene?.setView(side), [scene, side]);
  useEffect(() => scene?.setCable(cable), [scene, cable]);

  const flip = useCallback(() => setSide((current) => (current === 'rear' ? 'front' : 'rear')), []);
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
      flip,
      fit: () => scene.fit(),
      side: () => scene.view(),
      screenPositionOf: (place) =>
        typeof place === 'string'
          ? scene.portScreenPosition(place)
          : scene.hitScreenPosition(place.power, 'power'),
    });
    return () => latest.current.onReady(null);
  }, [scene, flip]);

  // A lost WebGL context may be restored, so keep the canvas mounted in that case.
  if (trouble !== null && trouble !== 'lostContext') return <RoomUnavailable error={trouble} />;
  return (
    <div className="room">
      {trouble !== null && <RoomUnavailable error={trouble} />}
      <div className="room-canvas" ref={box} aria-hidden="true" />
      {hasNames && scene !== null && <PortLabelOverlay scene={scene} session={session} side={side} />}
      <RoomToolbar
        side={side}
        hasShelf={props.isReadOnly !== true}
        hasScsi={usesScsi(session)}
        cable={cable}
        showsLabels={hasNames}
        onFlip={flip}
        onCable={setCable}
        onToggleLabels={() => setHasNames(!hasNames)}
        onZoom={(factor) => scene?.zoomBy(factor)}
        devices={rows(session.frame().world, 'device')}
        onFit={() => {
          scene?.focusDevice(null);
          scene?.fit();
        }}
        onZoomToDevice={(device) => scene?.focusDevice(device)}
        onParts={session.level.setup.shelf === undefined ? undefined : props.onParts}
      />
    </div>
  );
}

/**
 * Explains why the rack room is unavailable. Offers a reload because some browsers never retry a failed
 * import.
 */
function RoomUnavailable({ error: trouble }: { readonly error: RoomSceneError }) {
  const { t } = useTranslation(['app', 'room']);
  return (
    <div className="app-notice room-unavailable" data-trouble={trouble}>
      <p>{t(`room:rackTools.${trouble}`)}</p>
      <button type="button" className="app-button" onClick={() => globalThis.location.reload()}>
        {t('crash.reload')}
      </button>
    </div>
  );
}

/** Whether any installed device or shelf part in the level has a SCSI port. */
function usesScsi({ level }: Session): boolean {
  const { devices, shelf } = level.setup;
  const ports = [...devices, ...(shelf?.devices ?? [])].flatMap((device) => device.ports);
  return [...ports, ...(shelf?.cards ?? [])].some(({ portKind }) => portKind === 'scsi');
}
