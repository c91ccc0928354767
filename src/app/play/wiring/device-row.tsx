import { useTranslation } from 'react-i18next';
import type { ComputerNode, Device, DeviceId, World } from '#domain';
import { findComputerByDevice, visibleDeviceStatus } from '#domain/selectors';
import type { Session } from '#session';
import {
  submitPowerButtonPress,
  submitSystemDiskReplacement,
  submitWithFeedback,
} from '../../rack-room/hardware-commands.ts';
import { hasDeviceSettings } from '../parts/device-dialog.tsx';
import { HoldPowerButton } from './hold-button.tsx';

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
            <SettingsButton name={name} onPress={() => props.onSettings(device.id)} />
          )}
          {computer !== undefined && (
            <ComputerButtons
              session={session}
              device={name}
              computer={computer}
              onOpenScreen={props.onOpenScreen}
            />
          )}
        </span>
      </td>
    </tr>
  );
}

/**
 * A grid button that is reached with the arrow keys. `label` is its accessible name, including the device.
 */
function CellButton(props: { readonly label: string; readonly text: string; readonly onPress: () => void }) {
  return (
    <button
      type="button"
      className="app-button"
      data-size="small"
      tabIndex={-1}
      data-cell=""
      aria-label={props.label}
      onClick={props.onPress}
    >
      {props.text}
    </button>
  );
}

/** Server-only buttons: hold the power button, replace a failed system disk, and open the screen. */
function ComputerButtons(props: {
  readonly session: Session;
  readonly device: string;
  readonly computer: ComputerNode;
  readonly onOpenScreen: (node: string) => void;
}) {
  const { t } = useTranslation('room');
  const { session, device, computer } = props;
  return (
    <>
      <HoldPowerButton
        device={device}
        onHeld={() => submitWithFeedback(session, { type: 'holdPowerButton', device })}
      />
      {computer.systemDisk === 'dead' && (
        <DiskButton session={session} node={computer.name} device={device} />
      )}
      <CellButton
        label={t('wiring.screenNamed', { device })}
        onPress={() => props.onOpenScreen(computer.name)}
        text={t('wiring.screen')}
      />
    </>
  );
}

/** A button that opens the device's hardware settings. */
function SettingsButton(props: { readonly name: string; readonly onPress: () => void }) {
  const { t } = useTranslation('room');
  return (
    <CellButton
      label={t('parts.settingsNamed', { device: props.name })}
      onPress={props.onPress}
      text={t('parts.settings')}
    />
  );
}

/** A button that replaces a server's failed system disk. */
function DiskButton({
  session,
  node,
  device,
}: {
  readonly session: Session;
  readonly node: string;
  readonly device: string;
}) {
  const { t } = useTranslation('room');
  return (
    <CellButton
      label={t('wiring.replaceDiskNamed', { device })}
      onPress={() => submitSystemDiskReplacement(session, node, device)}
      text={t('wiring.replaceDisk')}
    />
  );
}

/** Queries the engine to find out whether the device has a power button. */
function hasPowerButton(session: Session, device: Device): boolean {
  const verdict = session.query({ type: 'pressPowerButton', device: device.name });
  return verdict.ok || verdict.reason !== 'device.noButton';
}
