import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { describeReason } from '#content';
import type { Command, CommandResult, Device, World } from '#domain';
import { getScsiPortStatus, listStorageArrayPortals, rows } from '#domain/selectors';
import { translate } from '#i18n';
import type { Session } from '#session';
import { whenApplied } from '../../../game/when-applied.ts';
import { ActionButton } from '../../../shell/controls/button.tsx';
import { DialogCloseActions, ModalDialog } from '../../../shell/controls/dialog.tsx';
import { IscsiPortEditor } from './iscsi-ports.tsx';
import { LunList, RecreateLunDialog } from './lun-list.tsx';
import { MirrorSettings } from './mirror-settings.tsx';
import { ScsiSettingsEditor } from './scsi-settings.tsx';
import { SlotList } from './slot-list.tsx';
import { ZoneEditor } from './zone-editor.tsx';
import './parts.css';

const sectionsOf = (world: World, device: Device) => ({
  slots: (device.slots ?? 0) > 0,
  scsi: device.ports.some((port) => getScsiPortStatus(world, port) !== null),
  iscsi: listStorageArrayPortals(world, device.id).length > 0,
  zones: device.deviceKind === 'fcSwitch',
  mirror: device.canMirror === true,
  disks: rows(world, 'disk').some(({ array }) => array === device.id),
  remove: device.fromShelf === true,
});

/** Whether the device has hardware settings or can be removed. */
export function hasDeviceSettings(world: World, device: Device): boolean {
  return Object.values(sectionsOf(world, device)).includes(true);
}

/** Edits a device's hardware settings: cards, SCSI, iSCSI ports, zones, mirroring and LUNs. */
export function DeviceSettingsDialog(props: {
  readonly session: Session;
  readonly world: World;
  readonly device: Device;
  readonly onClose: () => void;
}) {
  const { t } = useTranslation(['app', 'room']);
  const { session, world, device, onClose } = props;
  const [lastResult, setLastResult] = useState<CommandResult | null>(null);
  const [recreating, setRecreating] = useState<number | null>(null);
  const has = sectionsOf(world, device);
  const onSet = (command: Command) =>
    whenApplied(session.submit(command), (result) => {
      setLastResult(result);
      if (result.ok && command.type === 'removeDevice') onClose();
    });
  const section = { session, world, device, onSet };
  return (
    <>
      <ModalDialog title={t('room:parts.settingsOf', { device: device.name })} size="wide" onClose={onClose}>
        <div className="parts-scroll">
          {has.slots && <SlotList {...section} />}
          {has.scsi && <ScsiSettingsEditor {...section} />}
          {has.iscsi && <IscsiPortEditor {...section} />}
          {has.zones && <ZoneEditor {...section} />}
          {has.mirror && <MirrorSettings {...section} />}
          {has.disks && <LunList {...section} onRecreate={setRecreating} />}
        </div>
        <p className="parts-reason" role="status" data-ok={lastResult?.ok}>
          {lastResult !== null &&
            (lastResult.ok ? t('room:parts.done') : describeReason(lastResult, translate))}
        </p>
        <DialogCloseActions onClose={onClose}>
          {has.remove && (
            <ActionButton onPress={() => onSet({ type: 'removeDevice', device: device.name })}>
              {t('room:parts.remove')}
            </ActionButton>
          )}
        </DialogCloseActions>
      </ModalDialog>
      {recreating !== null && (
        <RecreateLunDialog {...section} disk={recreating} onClose={() => setRecreating(null)} />
      )}
    </>
  );
}
