import { useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useSWRConfig } from 'swr';
import { z } from 'zod/mini';
import { findKeptGrades, findKeptGradesOf, type HistoryEntry, hasAnyGrade } from '#classroom';
import { ApiErrorNotice } from '../../../platform/api/api-error-notice.tsx';
import { ActionButton } from '../../../shell/controls/button.tsx';
import { Card } from '../../../shell/controls/card.tsx';
import { ConfirmDialog, DialogCloseActions, ModalDialog } from '../../../shell/controls/dialog.tsx';
import { RowButton } from '../../trainee/activity-item.tsx';
import { formatDateTime } from '../../trainee/activity-text.ts';
import { useChanges, useInstructorQuery } from '../instructor-api.ts';
import { describeChange, describeSubject, formatKeptGrades, listFollowUps } from './history-text.ts';

const POLL_MS = 5000;

const entrySchema = z.object({ n: z.number(), kind: z.string(), at: z.number(), by: z.string() });
const historySchema = z.object({
  history: z.array(z.custom<HistoryEntry>((value) => entrySchema.safeParse(value).success)),
});

/** Loads the removals and policy changes in a course, or in one class or activity. */
export const useHistory = (classId: string) =>
  useInstructorQuery(`classes/${classId}/history`, historySchema, POLL_MS);

/** Opens the history of a course, class or exam session, in which a removal can be undone. */
export function HistoryButton({ classId }: { readonly classId: string }) {
  const { t } = useTranslation('grading');
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <ActionButton size="small" onPress={() => setOpen(true)}>
        {t('history.title')}
      </ActionButton>
      {isOpen && <HistoryDialog classId={classId} onClose={() => setOpen(false)} />}
    </>
  );
}

const DONE_KEYS = { restore: 'history.restored', purge: 'history.purged', void: 'history.voided' } as const;
type Action = keyof typeof DONE_KEYS;

function HistoryDialog({ classId, onClose }: { readonly classId: string; readonly onClose: () => void }) {
  const { t } = useTranslation(['grading', 'app']);
  const { data, problem } = useHistory(classId);
  const { mutate } = useSWRConfig();
  // A restore also changes the gradebook or dashboard behind the dialog.
  const [send, failure] = useChanges(() => mutate(() => true));
  const [asked, setAsked] = useState<{ action: 'purge' | 'void'; entry: HistoryEntry } | null>(null);
  const history = data?.history ?? [];
  const [done, setDone] = useState('');
  const lead = useRef<HTMLParagraphElement>(null);
  const run = async (action: Action, entry: HistoryEntry) => {
    setAsked(null);
    const { ok } = await send('POST', `classes/${classId}/history/${entry.n}/${action}`, {});
    setDone(ok ? `${describeSubject(entry)}: ${t(DONE_KEYS[action])}` : '');
    // The button that had the focus no longer exists.
    if (ok) lead.current?.focus();
  };
  return (
    <ModalDialog title={t('history.title')} size="wide" onClose={onClose}>
      <p ref={lead} className="class-quiet" tabIndex={-1}>
        {t('history.lead')}
      </p>
      <ApiErrorNotice problem={failure ?? problem} />
      <p role="status">{data === undefined && problem === null ? t('app:shell.loading') : done}</p>
      {data?.history.length === 0 && <p>{t('history.none')}</p>}
      <ul className="class-list history-list">
        {history.toReversed().map((entry) => (
          <HistoryItem
            key={entry.n}
            entry={entry}
            history={history}
            onAction={(action) =>
              action === 'restore' ? void run(action, entry) : setAsked({ action, entry })
            }
          />
        ))}
      </ul>
      <DialogCloseActions onClose={onClose} />
      {asked !== null && (
        <ConfirmDialog
          title={t(`history.${asked.action}Title`, { subject: describeSubject(asked.entry) })}
          body={t(`history.${asked.action}Body`, { points: formatKeptGrade(history, asked.entry) })}
          confirm={t(`history.${asked.action}`)}
          onConfirm={() => void run(asked.action, asked.entry)}
          onCancel={() => setAsked(null)}
        />
      )}
    </ModalDialog>
  );
}

const formatKeptGrade = (history: readonly HistoryEntry[], { trainee, activity }: HistoryEntry): string =>
  formatKeptGrades(findKeptGradesOf(history, trainee?.id, activity?.id));

function HistoryItem(props: {
  readonly entry: HistoryEntry;
  readonly history: readonly HistoryEntry[];
  readonly onAction: (action: Action) => void;
}) {
  const { t } = useTranslation('grading');
  const { entry, history, onAction } = props;
  const isOffered = {
    restore: entry.canRestore,
    void: hasAnyGrade(findKeptGrades(history, ({ n }) => n === entry.n)),
    purge: entry.canRestore && entry.kind !== 'gradeVoided',
  };
  const actions = (['restore', 'void', 'purge'] as const).filter((action) => isOffered[action]);
  const subject = describeSubject(entry);
  return (
    <Card as="li">
      <div className="history-entry">
        {subject !== '' && <strong>{subject}</strong>}
        <p>
          {describeChange(entry)}
          {entry.reason !== undefined && <> ({entry.reason})</>}
        </p>
        <p className="class-quiet">
          {formatDateTime(entry.at)} · {entry.by}
        </p>
        {listFollowUps(entry, history).map(({ text, at, by }) => (
          <p key={text} className="class-quiet">
            {text}: {formatDateTime(at)} · {by}
          </p>
        ))}
      </div>
      {actions.length > 0 && (
        <div className="app-row">
          {actions.map((action) => (
            <RowButton
              key={action}
              label={t(`history.${action}`)}
              subject={subject}
              kind={action === 'restore' ? undefined : 'quiet'}
              onClick={() => onAction(action)}
            />
          ))}
        </div>
      )}
    </Card>
  );
}
