import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { ExchangeVirtualServer, JobOf, World } from '#domain';
import {
  findEvsByName,
  findStoreByName,
  hasServerRole,
  isRecoveryGroup,
  listJobsByKind,
  storesOf,
} from '#domain/selectors';
import { formatDuration, formatNumber } from '#i18n';
import { Button, GroupBox, ProgressBar } from '#ui';
import { PropertyList } from '../shared/property-list.tsx';
import { getMailboxSizes, type MailboxSizes } from './mailbox-sizes.ts';
import type { ManagerDialogRequest } from './manager-menu.ts';
import { MergeReport } from './merge-report.tsx';
import { findLatestMerge } from './recovery-forms.ts';
import type { TreeLocation } from './tree-location.ts';

export interface MailboxSummaryPaneProps {
  readonly world: World;
  readonly place: TreeLocation;
  readonly open: (dialog: ManagerDialogRequest) => void;
  /** Why Recover Mailbox Data is unavailable, or an empty string (Y-26). */
  readonly mergeReason: string;
}

/** Shows the number and size of a store's mailboxes, their tasks and the progress of the latest task. */
export function MailboxSummaryPane(props: MailboxSummaryPaneProps): ReactNode {
  const { t } = useTranslation('consoles-esm');
  const { world, place } = props;
  const evs = findEvsByName(world, place.server);
  const placed = evs === undefined ? undefined : findStoreByName(evs, place.storageGroup, place.store);
  if (evs === undefined || placed === undefined) return null;
  const { count, sizes } = getMailboxSizes(world, evs, placed);
  return (
    <div className="k-stack k-hint">
      <p>{t('mailboxes.count', { count, shown: formatNumber(count) })}</p>
      {count === 0 ? null : <Sizes sizes={sizes} />}
      {isRecoveryGroup(evs, placed.group) ? (
        <RecoveryTasks {...props} />
      ) : (
        <MoveTasks {...props} evs={evs} count={count} />
      )}
    </div>
  );
}

function Sizes({ sizes }: Pick<MailboxSizes, 'sizes'>): ReactNode {
  const { t } = useTranslation('consoles-esm');
  if (sizes === null) return <p className="k-note">{t('mailboxes.dismounted')}</p>;
  return (
    <>
      <PropertyList
        className="k-pairs"
        entries={[
          [t('mailboxes.total'), t('store.megabytes', { size: formatNumber(sizes.totalMb) })],
          [t('mailboxes.average'), t('mailboxes.kilobytes', { size: formatNumber(sizes.averageKb) })],
        ]}
      />
      {sizes.isEmpty ? <p>{t('mailboxes.empty')}</p> : null}
    </>
  );
}

function RecoveryTasks({ world, place, open, mergeReason }: MailboxSummaryPaneProps): ReactNode {
  const { t } = useTranslation('consoles-esm');
  const job = findLatestMerge(world, place);
  return (
    <>
      <div className="k-row">
        <Button
          isDisabled={mergeReason !== ''}
          reason={mergeReason}
          onPress={() => open({ kind: 'merge', place })}
        >
          {t('menu.merge')}
        </Button>
      </div>
      {mergeReason === '' ? null : <p>{mergeReason}</p>}
      <p className="k-note">{t('recovery.noLogon')}</p>
      {job === undefined ? null : (
        <GroupBox label={t('merge.title')}>
          <MergeReport job={job} world={world} />
        </GroupBox>
      )}
    </>
  );
}

function MoveTasks(
  props: MailboxSummaryPaneProps & { evs: ExchangeVirtualServer; count: number },
): ReactNode {
  const { t } = useTranslation('consoles-esm');
  const { world, place, open, evs, count } = props;
  const move = findLatestMailboxMove(world, place);
  const hasPostmaster = isFirstStore(evs, place) && hasServerRole(world, evs, 'postmaster');
  return (
    <>
      <div className="k-row">
        <Button
          isDisabled={count === 0}
          reason={t('mailboxes.none')}
          onPress={() => open({ kind: 'move', place })}
        >
          {t('menu.tasks')}
        </Button>
        {hasPostmaster ? (
          <Button onPress={() => open({ kind: 'postmaster', place })}>{t('menu.postmaster')}</Button>
        ) : null}
      </div>
      {hasPostmaster ? <p className="k-note">{t('mailboxes.postmaster')}</p> : null}
      {move === undefined ? null : <MoveReport job={move} now={world.now} />}
    </>
  );
}

/** Whether this is the server's first mailbox store, which is where the postmaster mailbox appears. */
function isFirstStore(evs: ExchangeVirtualServer, { storageGroup, store }: TreeLocation): boolean {
  const first = storesOf(evs).find((placed) => placed.store.storeKind === 'mailbox');
  return first?.group.name === storageGroup && first.store.name === store;
}

type MailboxMove = JobOf<'moveMailboxes'>;

/** Returns the latest mailbox move from a store, whether or not it has finished. */
export function findLatestMailboxMove(
  world: World,
  { server, storageGroup, store }: TreeLocation,
): MailboxMove | undefined {
  return listJobsByKind(world, 'moveMailboxes').findLast(
    ({ payload }) =>
      payload.server === server && payload.storageGroup === storageGroup && payload.store === store,
  );
}

/** Returns the status message key. A finished move that skipped mailboxes is reported as partial. */
function stateKey({ state, payload }: MailboxMove) {
  if (state === 'running' && !payload.onTheWay) return 'mailboxes.state.waiting';
  const isDone = payload.moved === payload.mailboxes;
  return state === 'done' && !isDone ? 'mailboxes.state.partly' : (`mailboxes.state.${state}` as const);
}

function MoveReport({ job, now }: { job: MailboxMove; now: number }): ReactNode {
  const { t } = useTranslation('consoles-esm');
  const { payload, state } = job;
  const { moved, left, mailboxes, toServer, toStore } = payload;
  const target = `${toServer}, ${toStore}`;
  const text = {
    moved: formatNumber(moved),
    all: formatNumber(mailboxes),
    left: formatNumber(mailboxes - moved),
  };
  const isWaiting = state === 'running' && !payload.onTheWay;
  return (
    <GroupBox label={t('mailboxes.lastMove', { target })}>
      <div className="k-stack">
        <ProgressBar
          label={t('mailboxes.progress')}
          value={(moved + left) / Math.max(1, mailboxes)}
          valueText={t('mailboxes.moved', text)}
        />
        <p role="status">{t(stateKey(job), text)}</p>
        {state === 'running' && !isWaiting ? (
          <p>{t('mailboxes.remaining', { time: formatDuration(Math.max(0, job.endsAt - now)) })}</p>
        ) : null}
        {left === 0 ? null : <p>{t('mailboxes.left')}</p>}
        <p className="k-note">{t('mailboxes.note')}</p>
      </div>
    </GroupBox>
  );
}
