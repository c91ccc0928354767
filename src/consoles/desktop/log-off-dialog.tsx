import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { Session } from '#session';
import { ConfirmationBox } from '../shared/confirmation-box.tsx';
import { useCommands } from '../shared/use-commands.tsx';

/** Asks for confirmation and then logs the user off the server. */
export function LogOffDialog({
  session,
  node,
  user,
  onClose,
}: {
  session: Session;
  node: string;
  user: string;
  onClose: () => void;
}): ReactNode {
  const { t } = useTranslation('consoles-cluadmin');
  const { submit } = useCommands(session);
  return (
    <ConfirmationBox
      kind="question"
      title={t('desktop.logon.logOffTitle')}
      onConfirm={() => submit({ type: 'logOff', node })}
      onClose={onClose}
    >
      {t('desktop.logon.logOffQuestion', { user, node })}
    </ConfirmationBox>
  );
}
