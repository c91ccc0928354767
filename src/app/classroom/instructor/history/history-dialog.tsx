import { useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { useSWRConfig } from 'swr';
import { historyRoutes } from '#api';
import {
  findKeptGrades,
  findKeptGradesOf,
  type HistoryEntry,
  hasAnyGrade,
  listEntriesOfRemoval,
} from '#classroom';
import { ApiErrorNotice } from '../../../platform/api/api-error-notice.tsx';
import { ActionButton } from '../../../shell/controls/button.tsx';
import { Card } from '../../../shell/controls/card.tsx';
import { ConfirmDialog, DialogCloseActions, ModalDialog } from '../../../shell/controls/dialog.tsx';
import { RowButton } from '../../trainee/activity-item.tsx';
import { formatDateTime } from '../../trainee/activity-text.ts';
import { useChanges, useInstructorQuery } from '../data/instructor-api.ts';
import { EraseDialog } from './erase-dialog.tsx';
import {
  describeChange,
  describeRemovalSubject,
  describeRestoreEffect,
  describeSubject,
  formatKeptGrades,
  listFollowUps,
} from './history-text.ts';

const POLL_MS = 5000;

/** Loads the removals and policy changes in a course, or in one class or activity. */
export const useHistory = (classId: string) =>
  useInstructorQuery(historyRoutes.list({ id: classId }), POLL_MS);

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

/** A grade is voided for one member, even if their whole team was removed. */
const describeTarget = (action: Action, entry: HistoryEntry): string =>
  action === 'void' ? describeSubject(entry) : describeRemovalSubject(entry);

function HistoryDialog({ classId, onClose }: { readonly classId: string; readonly onClose: () => void }) {
  const { t } = useTranslation(['grading', 'app', 'archive']);
  const { data, problem } = useHistory(classId);
  const { mutate } = useSWRConfig();
  // A restore also changes the gradebook or dashboard behind the dialog.
  const [send, failure] = useChanges(() => mutate(() => true));
  const [asked, setAsked] = useState<{ action: Action; entry: HistoryEntry } | null>(null);
  const [isErasing, setErasing] = useState(false);
  const history = data?.history ?? [];
  const changes = history.filter((entry) => listEntriesOfRemoval(history, entry)[0] === entry);
  const [done, setDone] = useState('');
  const lead = useRef<HTMLParagraphElement>(null);
  const run = async (action: Action, entry: HistoryEntry) => {
    setAsked(null);
    const target = { id: classId, n: entry.n };
    const { ok } = await send(
      action === 'void'
        ? historyRoutes.void(target)
        : historyRoutes[action]({ ...target, query: { team: true } }),
    );
    setDone(ok ? `${describeTarget(action, entry)}: ${t(DONE_KEYS[action])}` : '');
    // The button that had the focus no longer exists.
    if (ok) lead.current?.focus();
  };
  const openErasure = () => {
    // The last status can name the trainee who is about to be erased.
    setDone('');
    setErasing(true);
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
        {changes.toReversed().map((entry) => (
          <HistoryItem
            key={entry.n}
            entry={entry}
            history={history}
            onAction={(action, one) => setAsked({ action, entry: one })}
          />
        ))}
      </ul>
      <DialogCloseActions onClose={onClose}>
        <ActionButton onPress={openErasure}>{t('erase.title')}</ActionButton>
      </DialogCloseActions>
      {isErasing && <EraseDialog classId={classId} onClose={() => setErasing(false)} />}
      {asked !== null && (
        <ConfirmDialog
          title={t(`history.${asked.action}Title`, { subject: describeTarget(asked.action, asked.entry) })}
          body={
            asked.action === 'restore'
              ? describeRestoreEffect(history, asked.entry)
              : asked.action === 'purge'
                ? `${t('history.purgeBody')} ${t('archive:snapshots.deleted')}`
                : t('history.voidBody', { points: formatKeptGrade(history, asked.entry) })
          }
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

/** Shows a change. The removal of a team has an entry for each member, but is restored or deleted as a whole. */
function HistoryItem(props: {
  readonly entry: HistoryEntry;
  readonly history: readonly HistoryEntry[];
  readonly onAction: (action: Action, entry: HistoryEntry) => void;
}) {
  const { t } = useTranslation('grading');
  const { entry, history, onAction } = props;
  const entries = listEntriesOfRemoval(history, entry);
  const subject = describeRemovalSubject(entry);
  const withName = (one: HistoryEntry, text: string) =>
    describeSubject(one) === subject ? text : `${one.trainee?.name}: ${text}`;
  const canRestore = entries.some((one) => one.canRestore);
  const kept = entries.filter((one) => hasAnyGrade(findKeptGrades(history, ({ n }) => n === one.n)));
  const actions: readonly (readonly [Action, HistoryEntry])[] = [
    ...(canRestore ? [['restore', entry] as const] : []),
    ...kept.map((one) => ['void', one] as const),
    ...(canRestore && entry.kind !== 'gradeVoided' ? [['purge', entry] as const] : []),
  ];
  return (
    <Card as="li">
      <div className="history-entry">
        {subject !== '' && <strong>{subject}</strong>}
        {entries.map((one) => (
          <p key={one.n}>
            {withName(one, describeChange(one))}
            {one.reason !== undefined && <> ({one.reason})</>}
          </p>
        ))}
        <p className="class-quiet">
          {formatDateTime(entry.at)} · {entry.by}
        </p>
        {entries.flatMap((one) =>
          listFollowUps(one, history).map(({ text, at, by }) => (
            <p key={`${one.n} ${text}`} className="class-quiet">
              {withName(one, text)}: {formatDateTime(at)} · {by}
            </p>
          )),
        )}
      </div>
      {actions.length > 0 && (
        <div className="app-row">
          {actions.map(([action, one]) => (
            <RowButton
              key={`${action} ${one.n}`}
              label={action === 'void' ? withName(one, t('history.void')) : t(`history.${action}`)}
              subject={subject}
              kind={action === 'restore' ? undefined : 'quiet'}
              onClick={() => onAction(action, one)}
            />
          ))}
        </div>
      )}
    </Card>
  );
}
