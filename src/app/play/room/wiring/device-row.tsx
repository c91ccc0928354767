import { useTranslation } from 'react-i18next';
import type { Device, DeviceId, World } from '#domain';
import { findComputerByDevice, visibleDeviceStatus } from '#domain/selectors';
import type { Session } from '#session';
import {
  submitPowerButtonPress,
  submitSystemDiskReplacement,
  submitWithFeedback,
} from '../../rack-room/hardware-commands.ts';
import { hasDeviceSettings } from '../parts/device-dialog.tsx';
import { CellButton } from './cell-button.tsx';
import { PressAndHoldButton } from './press-and-hold-button.tsx';

/** A device's header row in the wiring list, with its type, status and buttons. */
export function DeviceRow(props: {
  readonly session: Session;
  readonly world: World;
  readonly device: Device;
  readonly showsInternals: boolean;
  readonly onOpenScreen: (node: string) => void;
  readonly onSettings: (device: DeviceId) => void;
}) {
  const { t } = useTranslation('room');
  const { session, world, device } = props;
  const status = visibleDeviceStatus(world, device.id, props.showsInternals);
  const computer = findComputerByDevice(world, device.id);
  const { name } = device;
  return (
    <tr className="wiring-device" data-status={status}>
      <th scope="rowgroup" colSpan={3} tabIndex={-1} data-cell="">
        <span className="wiring-device-name">{name}</span>{' '}
        <span className="wiring-device-kind">{t(`wiring.kind.${device.deviceKind}`)}</span>{' '}
        <span className="wiring-status" data-status={status}>
          {t(`wiring.status.${status}`)}
        </span>
      </th>
      <td colSpan={2}>
        <span className="wiring-actions">
          {hasPowerButton(session, device) && (
            <CellButton
              label={t('wiring.pressNamed', { device: name })}
              onPress={() => submitPowerButtonPress(session, device.id)}
              text={t('wiring.press')}
            />
          )}
          {hasDeviceSettings(world, device) && (
            <CellButton
              label={t('parts.settingsNamed', { device: name })}
              onPress={() => props.onSettings(device.id)}
              text={t('parts.settings')}
            />
          )}
          {computer !== undefined && (
            <>
              <PressAndHoldButton
                device={name}
                onHeld={() => submitWithFeedback(session, { type: 'holdPowerButton', device: name })}
              />
              {computer.systemDisk === 'dead' && (
                <CellButton
                  label={t('wiring.replaceDiskNamed', { device: name })}
                  onPress={() => submitSystemDiskReplacement(session, computer.name, name)}
                  text={t('wiring.replaceDisk')}
                />
              )}
              <CellButton
                label={t('wiring.screenNamed', { device: name })}
                onPress={() => props.onOpenScreen(computer.name)}
                text={t('wiring.screen')}
              />
            </>
          )}
        </span>
      </td>
    </tr>
  );
}

/** Queries the engine to find out whether the device has a power button. */
function hasPowerButton(session: Session, device: Device): boolean {
  const result = session.query({ type: 'pressPowerButton', device: device.name });
  return result.ok || result.reason !== 'device.noButton';
}
