import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { Selection } from '#cluster-view';
import type { World } from '#domain';
import { findPart } from '#domain/selectors';
import type { Session } from '#session';
import { ActionButton } from '../../shell/controls/button.tsx';
import { InstallPartDialog } from '../rack-room/install-dialog.tsx';
import { getPartAction } from '../rack-room/part-action.ts';
import { resetBreaker } from '../rack-room/part-commands.ts';

/** Removes or installs the selected part, or resets the selected PDU's breaker. */
export function RepairButton(props: {
  readonly session: Session;
  readonly world: World;
  readonly selection: Selection;
}) {
  const { t } = useTranslation('room');
  const { session, world, selection } = props;
  const [isInstalling, setInstalling] = useState(false);
  const device = selection.kind === 'device' ? world.entities.device[selection.id] : undefined;
  if (device?.tripped)
    return (
      <ActionButton size="small" onPress={() => resetBreaker(session, device.name)}>
        {t('repair.resetBreaker')}
      </ActionButton>
    );
  const part = selection.kind === 'part' ? findPart(world, selection.id) : undefined;
  const action = part && getPartAction(session, world, part, () => setInstalling(true));
  if (!action) return null;
  return (
    <>
      <ActionButton size="small" onPress={action.onPress}>
        {action.text}
      </ActionButton>
      {isInstalling && (
        <InstallPartDialog session={session} world={world} part={part} onClose={() => setInstalling(false)} />
      )}
    </>
  );
}
