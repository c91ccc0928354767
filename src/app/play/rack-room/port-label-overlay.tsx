import { useEffect, useRef } from 'react';
import { useTranslation } from 'react-i18next';
import { listDeviceParts, listFreeRackPositions, rows } from '#domain/selectors';
import type { RackScene, SceneTarget } from '#rack/scene';
import type { Session } from '#session';
import { useSessionValue } from '../../game/use-frame.ts';
import { buildCartView } from './cart-offers.ts';

/** An element that is anchored on something in the room. It has the attribute `data-<name>="<id>"`. */
type Marker = readonly [name: string, id: string, target: SceneTarget, label?: string];

/**
 * Overlays readable labels on the visible ports, power buttons and failed disks. Parts, free slots and the items
 * on the cart get markers without text. Pointer events pass through to the canvas.
 */
export function PortLabelOverlay({
  scene,
  session,
}: {
  readonly scene: RackScene;
  readonly session: Session;
}) {
  const layer = useRef<HTMLDivElement>(null);
  const { t } = useTranslation('room');
  useSessionValue(session, ({ entities }) => entities.device);
  useSessionValue(session, ({ spares }) => spares);
  const { world } = session.frame();
  const markers: readonly Marker[] = [
    ...rows(world, 'port').map(({ id, label }): Marker => ['port', id, { kind: 'port', port: id }, label]),
    ...rows(world, 'device').flatMap(({ id: device }): Marker[] => [
      ['power', device, { kind: 'power', device }, t('wiring.press')],
      ['disk', device, { kind: 'systemDisk', device }, t('wiring.replaceDisk')],
      ['breaker', device, { kind: 'breaker', device }],
    ]),
    ...listRepairMarkers(session),
  ];
  useEffect(() => {
    const positionMarkers = () => {
      if (layer.current === null) return;
      const origin = layer.current.getBoundingClientRect();
      // Reading all positions first avoids a layout for each marker.
      const positions = markers.map(([, , target]) => scene.screenPositionOf(target));
      for (const [index, element] of [
        ...(layer.current.children as HTMLCollectionOf<HTMLElement>),
      ].entries()) {
        const at = positions[index] ?? null;
        element.hidden = at === null;
        if (at !== null) element.style.translate = `${at.x - origin.left}px ${at.y - origin.top}px`;
      }
    };
    positionMarkers();
    return scene.onFrame(positionMarkers);
  });
  return (
    <div className="port-names" ref={layer} aria-hidden="true">
      {markers.map(([name, id, , label]) => (
        <span key={`${name} ${id}`} {...{ [`data-${name}`]: id }} className="port-name">
          {label !== undefined && <span>{label}</span>}
        </span>
      ))}
    </div>
  );
}

function listRepairMarkers(session: Session): readonly Marker[] {
  const { world } = session.frame();
  return [
    ...rows(world, 'device').flatMap((device): Marker[] => [
      ...listDeviceParts(world, device).map(
        ({ name }): Marker => ['part', name, { kind: 'part', part: name }],
      ),
      ...Array.from({ length: device.slots ?? 0 }, (_, index): Marker => {
        const slot = index + 1;
        return ['slot', `${device.name}/${slot}`, { kind: 'slot', device: device.id, slot }];
      }),
    ]),
    ...listFreeRackPositions(world, { heightUnits: 1 }).map(
      ({ rack, unit }): Marker => ['unit', `${rack}/${unit}`, { kind: 'unit', rack, unit, heightUnits: 1 }],
    ),
    ...(buildCartView(session)?.items ?? []).map(
      ({ id }): Marker => ['cart-item', id, { kind: 'cartItem', item: id }],
    ),
    ['cart', 'tray', { kind: 'cart' }],
    ['cart', 'pager', { kind: 'cartPager' }],
  ];
}
