import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { DeviceId, PortId, World } from '#domain';
import { listDevicePorts, rows } from '#domain/selectors';
import type { Session } from '#session';
import { ActionButton } from '../../../shell/controls/button.tsx';
import { DeviceSettingsDialog } from '../parts/device-dialog.tsx';
import { ConnectCableDialog } from './connect-dialog.tsx';
import { DeviceRow } from './device-row.tsx';
import { PortRow } from './port-row.tsx';
import { useGridKeyboardNavigation } from './use-grid-keys.ts';
import './wiring.css';

/** A grid of devices and ports that makes every rack room action available by keyboard and screen reader. */
export function WiringList(props: {
  readonly session: Session;
  readonly world: World;
  readonly showsInternals: boolean;
  readonly onOpenScreen: (node: string) => void;
  /** Undefined when the rack room cannot be rendered. */
  readonly onShowPort?: ((port: PortId) => void) | undefined;
  /** Opens the parts shelf. */
  readonly onParts: () => void;
  readonly onClose: () => void;
}) {
  const { t } = useTranslation(['app', 'room']);
  const { session, world } = props;
  const grid = useGridKeyboardNavigation();
  const [setting, setSetting] = useState<DeviceId | null>(null);
  const device = setting === null ? undefined : world.entities.device[setting];
  const [connecting, setConnecting] = useState<PortId | null>(null);
  return (
    <div className="wiring">
      <Header hasShelf={world.shelf !== undefined} onParts={props.onParts} onClose={props.onClose} />
      <p className="wiring-lead">{t('room:wiring.lead')}</p>
      <div className="wiring-scroll">
        {/* biome-ignore lint/a11y/noNoninteractiveElementToInteractiveRole: this table is interactive */}
        <table role="grid" aria-label={t('room:wiring.grid')} className="wiring-grid" ref={grid}>
          <ColumnHeaders />
          {rows(world, 'device').map((device) => (
            <tbody key={device.id}>
              <DeviceRow
                session={session}
                world={world}
                device={device}
                showsInternals={props.showsInternals}
                onOpenScreen={props.onOpenScreen}
                onSettings={setSetting}
              />
              {listDevicePorts(world, device).map((port) => (
                <PortRow
                  key={port.id}
                  session={session}
                  world={world}
                  port={port}
                  onConnect={setConnecting}
                  onShow={props.onShowPort}
                />
              ))}
            </tbody>
          ))}
        </table>
      </div>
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

function Header(props: {
  readonly hasShelf: boolean;
  readonly onParts: () => void;
  readonly onClose: () => void;
}) {
  const { t } = useTranslation(['app', 'room']);
  return (
    <header className="wiring-header">
      <h2>{t('room:wiring.title')}</h2>
      {props.hasShelf && (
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
