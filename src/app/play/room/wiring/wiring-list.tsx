import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { Device, DeviceId, PortId, World } from '#domain';
import { listDeviceParts, listDevicePorts, type Part, rows } from '#domain/selectors';
import type { Session } from '#session';
import { ActionButton } from '../../../shell/controls/button.tsx';
import { openSparesCart } from '../../rack-room/cart-store.ts';
import { InstallPartDialog } from '../../rack-room/install-dialog.tsx';
import { DeviceSettingsDialog } from '../parts/device-dialog.tsx';
import { ConnectCableDialog } from './connect-dialog.tsx';
import { DeviceRow } from './device-row.tsx';
import { PartRow } from './part-row.tsx';
import { PortRow } from './port-row.tsx';
import { useGridKeyboardNavigation } from './use-grid-keys.ts';
import './wiring.css';

export interface WiringListProps {
  readonly session: Session;
  readonly world: World;
  readonly showsInternals: boolean;
  readonly onOpenScreen: ((node: string) => void) | undefined;
  /** Undefined when the rack room cannot be rendered. */
  readonly onShowPort?: ((port: PortId) => void) | undefined;
  /** Shows a part in the inspector. Without it, as in a design challenge, the list offers no repairs. */
  readonly onInspectPart?: (part: Part) => void;
  /** Opens the parts shelf. */
  readonly onParts: () => void;
  readonly onClose: () => void;
}

/** A grid of devices, parts and ports that makes every rack room action available by keyboard and screen reader. */
export function WiringList(props: WiringListProps) {
  const { t } = useTranslation(['app', 'room']);
  const { session, world } = props;
  const grid = useGridKeyboardNavigation();
  const [setting, setSetting] = useState<DeviceId | null>(null);
  const device = setting === null ? undefined : world.entities.device[setting];
  const [connecting, setConnecting] = useState<PortId | null>(null);
  const [installing, setInstalling] = useState<Part | null>(null);
  return (
    <div className="wiring">
      <Header {...props} />
      <p className="wiring-lead">{t('room:wiring.lead')}</p>
      <div className="wiring-scroll">
        {/* biome-ignore lint/a11y/noNoninteractiveElementToInteractiveRole: this table is interactive */}
        <table role="grid" aria-label={t('room:wiring.grid')} className="wiring-grid" ref={grid}>
          <ColumnHeaders />
          {rows(world, 'device').map((device) => (
            <DeviceRows
              {...props}
              key={device.id}
              device={device}
              onSettings={setSetting}
              onConnect={setConnecting}
              onInstall={setInstalling}
            />
          ))}
        </table>
      </div>
      {installing !== null && (
        <InstallPartDialog
          session={session}
          world={world}
          part={installing}
          onClose={() => setInstalling(null)}
        />
      )}
      {device !== undefined && (
        <DeviceSettingsDialog
          session={session}
          world={world}
          device={device}
          onClose={() => setSetting(null)}
        />
      )}
      {connecting !== null && (
        <ConnectCableDialog
          session={session}
          world={world}
          port={connecting}
          onClose={() => setConnecting(null)}
        />
      )}
    </div>
  );
}

interface DeviceRowsProps extends WiringListProps {
  readonly device: Device;
  readonly onSettings: (device: DeviceId) => void;
  readonly onConnect: (port: PortId) => void;
  readonly onInstall: (part: Part) => void;
}

/** Parts start collapsed, unless the device has drive bays or a tag. Opening only faulty ones would reveal them. */
function DeviceRows(props: DeviceRowsProps) {
  const { world, device, onInspectPart } = props;
  const [isOpen, setOpen] = useState(device.bays !== undefined || device.taggedSlots !== undefined);
  const parts = listDeviceParts(world, device);
  const hasParts = onInspectPart !== undefined && parts.length > 0;
  return (
    <tbody>
      <DeviceRow {...props} showsParts={hasParts ? isOpen : null} onToggleParts={() => setOpen(!isOpen)} />
      {hasParts &&
        isOpen &&
        parts.map((part) => <PartRow {...props} key={part.slot} part={part} onInspect={onInspectPart} />)}
      {listDevicePorts(world, device).map((port) => (
        <PortRow {...props} key={port.id} port={port} onShow={props.onShowPort} />
      ))}
    </tbody>
  );
}

function Header(props: WiringListProps) {
  const { t } = useTranslation(['app', 'room']);
  return (
    <header className="wiring-header">
      <h2>{t('room:wiring.title')}</h2>
      {props.onInspectPart !== undefined && (
        <ActionButton className="wiring-cart" size="small" onPress={() => openSparesCart(props.session)}>
          {t('room:repair.cart.title')}
        </ActionButton>
      )}
      {props.world.shelf !== undefined && (
        <ActionButton size="small" onPress={props.onParts}>
          {t('room:parts.title')}
        </ActionButton>
      )}
      <ActionButton size="small" onPress={props.onClose}>
        {t('shell.close')}
        <span className="u-hidden">: {t('room:wiring.title')}</span>
      </ActionButton>
    </header>
  );
}

function ColumnHeaders() {
  const { t } = useTranslation('room');
  return (
    <thead>
      <tr>
        <th scope="col">{t('wiring.port')}</th>
        <th scope="col">{t('wiring.goesTo')}</th>
        <th scope="col">{t('wiring.link')}</th>
        <th scope="col" colSpan={2}>
          {t('wiring.actions')}
        </th>
      </tr>
    </thead>
  );
}
