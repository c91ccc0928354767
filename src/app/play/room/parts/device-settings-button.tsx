import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { DeviceId } from '#domain';
import type { Session } from '#session';
import { useWorld } from '../../../game/use-frame.ts';
import { ActionButton } from '../../../shell/controls/button.tsx';
import { DeviceSettingsDialog, hasDeviceSettings } from './device-dialog.tsx';

/** Opens a device's settings, if it has any. */
export function DeviceSettingsButton({ session, id }: { readonly session: Session; readonly id: DeviceId }) {
  const { t } = useTranslation('room');
  const [isOpen, setOpen] = useState(false);
  const world = useWorld(session);
  const device = world.entities.device[id];
  if (device === undefined || !hasDeviceSettings(world, device)) return null;
  return (
    <>
      <ActionButton size="small" onPress={() => setOpen(true)}>
        {t('parts.settings')}
      </ActionButton>
      {isOpen && (
        <DeviceSettingsDialog
          session={session}
          world={world}
          device={device}
          onClose={() => setOpen(false)}
        />
      )}
    </>
  );
}
