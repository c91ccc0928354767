import { useTranslation } from 'react-i18next';
import type { Device, DeviceId, World } from '#domain';
import {
  findComputerByDevice,
  getPowerSourceLed,
  getUpsRuntimeMs,
  isPowerSource,
  visibleDeviceStatus,
} from '#domain/selectors';
import { formatDuration } from '#i18n';
import type { Session } from '#session';
import {
  submitPowerButtonPress,
  submitSystemDiskReplacement,
  submitWithFeedback,
} from '../../rack-room/hardware-commands.ts';
import { resetBreaker } from '../../rack-room/part-commands.ts';
import { formatLoad } from '../../rack-room/part-text.ts';
import { hasDeviceSettings } from '../parts/device-dialog.tsx';
import { LedText } from '../repair/led-text.tsx';
import { CellButton } from './cell-button.tsx';
import { PressAndHoldButton } from './press-and-hold-button.tsx';

/** A device's header row in the wiring list, with its type, status and buttons. */
export function DeviceRow(props: {
  readonly session: Session;
  readonly world: World;
  readonly device: Device;
  readonly showsInternals: boolean;
  /** Null if the device's parts cannot be listed. */
  readonly showsParts: boolean | null;
  readonly onToggleParts: () => void;
  readonly onOpenScreen: ((node: string) => void) | undefined;
  readonly onSettings: (device: DeviceId) => void;
}) {
  const { t } = useTranslation('room');
  const { session, world, device } = props;
  const status = visibleDeviceStatus(world, device.id, props.showsInternals);
  const computer = findComputerByDevice(world, device.id);
  const { name } = device;
  // A power source has only its LED to go by, and one whose breaker has tripped still counts as on.
  const showsStatus = !isPowerSource(device) || (props.showsInternals && !device.tripped);
  return (
    <tr className="wiring-device" data-device={name} data-status={status}>
      <th scope="rowgroup" colSpan={3} tabIndex={-1} data-cell="">
        <span className="wiring-device-name">{name}</span>{' '}
        <span className="wiring-device-kind">{t(`wiring.kind.${device.deviceKind}`)}</span>{' '}
        {showsStatus && (
          <span className="wiring-status" data-status={status}>
            {t(`wiring.status.${status}`)}
          </span>
        )}
        {isPowerSource(device) && <PowerMeter world={world} device={device} />}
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
          {device.tripped && (
            <CellButton
              className="wiring-repair"
              label={t('repair.resetBreakerNamed', { device: name })}
              onPress={() => resetBreaker(session, name)}
              text={t('repair.resetBreaker')}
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
              {props.onOpenScreen && (
                <CellButton
                  label={t('wiring.screenNamed', { device: name })}
                  onPress={() => props.onOpenScreen?.(computer.name)}
                  text={t('wiring.screen')}
                />
              )}
            </>
          )}
          {props.showsParts !== null && (
            <CellButton
              className="wiring-toggle"
              aria-expanded={props.showsParts}
              label={t('repair.partsNamed', { device: name })}
              onPress={props.onToggleParts}
              text={t('repair.parts')}
            />
          )}
        </span>
      </td>
    </tr>
  );
}

/** Shows the front panel of a feed, PDU or UPS. */
function PowerMeter({ world, device }: { readonly world: World; readonly device: Device }) {
  const { t } = useTranslation('room');
  const runtimeMs = device.battery?.state === 'off' ? null : getUpsRuntimeMs(world, device);
  return (
    <span className="wiring-meter">
      {' '}
      <LedText led={getPowerSourceLed(world, device)} />{' '}
      <span>{t('repair.load', { load: formatLoad(world, device) })}</span>{' '}
      {runtimeMs !== null && <span>{t('repair.runtime', { runtime: formatDuration(runtimeMs) })}</span>}
      {device.tripped && <span>{t('repair.breakerTripped')}</span>}
    </span>
  );
}

/** Queries the engine to find out whether the device has a power button. */
function hasPowerButton(session: Session, device: Device): boolean {
  const result = session.query({ type: 'pressPowerButton', device: device.name });
  return result.ok || result.reason !== 'device.noButton';
}
