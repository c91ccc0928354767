import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { admissionRoutes } from '#api';
import { ConfirmDialog, DialogCloseActions, ModalDialog } from '../../../shell/controls/dialog.tsx';
import { formatPersonalCode } from '../../trainee/activity-text.ts';
import type { TraineeDialogProps } from '../course/trainee-dialogs.tsx';

export function CodeDialog({ row: { name, code }, onClose }: TraineeDialogProps) {
  const { t } = useTranslation('courses');
  return (
    <ModalDialog title={t('people.code', { name })} onClose={onClose}>
      <p className="course-code">
        <code>{formatPersonalCode(code)}</code>
      </p>
      <DialogCloseActions onClose={onClose} />
    </ModalDialog>
  );
}

/** Confirms that a trainee's code is replaced, and then shows the new one. */
export function ReplaceCodeDialog(props: TraineeDialogProps) {
  const { t } = useTranslation('courses');
  const { row, send, onClose } = props;
  const [formerCode] = useState(row.code);
  if (row.code !== formerCode) return <CodeDialog {...props} />;
  const replace = async () => {
    if (!(await send(admissionRoutes.replaceCode({ id: row.id }))).ok) onClose();
  };
  return (
    <ConfirmDialog
      title={t('people.replaceTitle', { name: row.name })}
      body={t('people.replaceBody')}
      confirm={t('people.replace')}
      onConfirm={() => void replace()}
      onCancel={onClose}
    />
  );
}

/** An LMS learner has no code to enter, so replacing it only ends their tokens. */
export function SignOutDialog({ row: { id, name }, send, onClose }: TraineeDialogProps) {
  const { t } = useTranslation('courses');
  return (
    <ConfirmDialog
      title={t('people.signOutTitle', { name })}
      body={t('people.signOutBody')}
      confirm={t('people.signOut')}
      onConfirm={() => void send(admissionRoutes.replaceCode({ id })).then(onClose)}
      onCancel={onClose}
    />
  );
}
