import { useEffect, useRef } from 'react';
import { useTranslation } from 'react-i18next';
import type { DeviceId, PortId } from '#domain';
import { rows } from '#domain/selectors';
import type { RackScene } from '#rack/scene';
import type { Session } from '#session';

/**
 * Overlays readable labels on the visible ports, power buttons and failed disks. Each label is anchored on
 * its target, whose ID is in `data-port`, `data-power` or `data-disk`. Pointer events pass through to the
 * canvas.
 */
export function PortLabelOverlay(props: { readonly scene: RackScene; readonly session: Session }) {
  const { scene, session } = props;
  const layer = useRef<HTMLDivElement>(null);
  const { t } = useTranslation('room');
  const { world } = session.frame();
  useEffect(() => {
    const positionLabels = () => {
      if (layer.current === null) return;
      const origin = layer.current.getBoundingClientRect();
      for (const label of layer.current.children as HTMLCollectionOf<HTMLElement>) {
        const { port, power, disk } = label.dataset;
        const at =
          port !== undefined
            ? scene.portScreenPosition(port as PortId)
            : power !== undefined
              ? scene.hitScreenPosition(power as DeviceId, 'power')
              : scene.hitScreenPosition(disk as DeviceId, 'systemDisk');
        label.hidden = at === null;
        if (at !== null) label.style.translate = `${at.x - origin.left}px ${at.y - origin.top}px`;
      }
    };
    positionLabels();
    return scene.onFrame(positionLabels);
  });
  return (
    <div className="port-names" ref={layer} aria-hidden="true">
      {rows(world, 'port').map((port) => (
        <span key={port.id} data-port={port.id} className="port-name">
          <span>{port.label}</span>
        </span>
      ))}
      {rows(world, 'device').map((device) => (
        <span key={device.id} data-power={device.id} className="port-name">
          <span>{t('wiring.press')}</span>
        </span>
      ))}
      {rows(world, 'node').map((node) => (
        <span key={node.id} data-disk={node.device} className="port-name">
          <span>{t('wiring.replaceDisk')}</span>
        </span>
      ))}
    </div>
  );
}
