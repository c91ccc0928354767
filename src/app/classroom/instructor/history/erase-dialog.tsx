import { useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useSWRConfig } from 'swr';
import { historyRoutes } from '#api';
import type { StoredTrainee } from '#classroom';
import { ApiErrorNotice } from '../../../platform/api/api-error-notice.tsx';
import { Card } from '../../../shell/controls/card.tsx';
import { ConfirmDialog, DialogCloseActions, ModalDialog } from '../../../shell/controls/dialog.tsx';
import { RowButton } from '../../trainee/activity-item.tsx';
import { formatDateTime } from '../../trainee/activity-text.ts';
import { useChanges, useInstructorQuery } from '../data/instructor-api.ts';

/** Lists everyone whom a course, class or exam session stores, and erases one of them permanently. */
export function EraseDialog({
  classId,
  onClose,
}: {
  readonly classId: string;
  readonly onClose: () => void;
}) {
  const { t, i18n } = useTranslation(['grading', 'app', 'archive']);
  const { data, problem } = useInstructorQuery(historyRoutes.listTrainees({ id: classId }));
  const { mutate } = useSWRConfig();
  const [send, failure] = useChanges(() => mutate(() => true));
  const [asked, setAsked] = useState<StoredTrainee | null>(null);
  const [status, setStatus] = useState('');
  const lead = useRef<HTMLParagraphElement>(null);
  const erase = async ({ id, name }: StoredTrainee) => {
    setAsked(null);
    const { ok } = await send(historyRoutes.eraseTrainee({ id: classId, trainee: id }));
    setStatus(ok ? t('erase.done', { name }) : '');
    // The button that had the focus no longer exists.
    if (ok) lead.current?.focus();
  };
  const describeRemoval = ({ removedAt }: StoredTrainee) =>
    removedAt === undefined ? '' : t('erase.removed', { date: formatDateTime(removedAt) });
  const describe = (trainee: StoredTrainee) => `${trainee.name} ${describeRemoval(trainee)}`.trim();
  const trainees = data?.trainees.toSorted((a, b) => a.name.localeCompare(b.name, i18n.language));
  return (
    <ModalDialog title={t('erase.title')} size="wide" onClose={onClose}>
      <p ref={lead} className="class-quiet" tabIndex={-1}>
        {t('erase.lead')}
      </p>
      <ApiErrorNotice problem={failure ?? problem} />
      <p role="status">{data === undefined && problem === null ? t('app:shell.loading') : status}</p>
      {trainees?.length === 0 && <p>{t('erase.none')}</p>}
      <ul className="class-list history-list">
        {trainees?.map((trainee) => (
          <Card as="li" key={trainee.id}>
            <div className="history-entry">
              <strong>{trainee.name}</strong> <span className="class-quiet">{describeRemoval(trainee)}</span>
            </div>
            <RowButton
              label={t('erase.button')}
              subject={describe(trainee)}
              onClick={() => setAsked(trainee)}
            />
          </Card>
        ))}
      </ul>
      <DialogCloseActions onClose={onClose} />
      {asked !== null && (
        <ConfirmDialog
          title={t('erase.confirmTitle', { name: describe(asked) })}
          body={`${t('erase.confirmBody')} ${t('archive:snapshots.erased')}`}
          confirm={t('erase.confirm')}
          onConfirm={() => void erase(asked)}
          onCancel={() => setAsked(null)}
        />
      )}
    </ModalDialog>
  );
}
