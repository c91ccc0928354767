import type { DatabaseJobView, LogDiskView, ServerDatabasesView, StoreProblemView } from '#cluster-view';
import { formatDuration, formatNumber, formatPercent, t } from '#i18n';
import { DAY_MS, HOUR_MS, MINUTE_MS } from '#kernel';
import type { WallTone } from '#rack/model';
import type { ObjectCard } from './cards.ts';

/** A server without a backup for this long has missed two nights. */
const STALE_BACKUP_MS = 50 * HOUR_MS;
/** A disk that fills up within this time needs attention before the next working day. */
const FULL_SOON_MS = DAY_MS;
/** The share of used space at which Windows warns (H-16). */
const NEARLY_FULL = 0.9;

/** A card with a bar that shows used space or progress. */
export interface GaugeCard extends ObjectCard {
  readonly fraction: number | null;
}

function card(fields: Omit<GaugeCard, 'description'>, ...notes: readonly string[]): GaugeCard {
  const parts = [fields.title, fields.status, fields.detail, ...notes];
  return { ...fields, description: `${parts.filter((part) => part !== '').join('. ')}.` };
}

/** Formats a duration in whole minutes, which is how often the display updates it. */
function formatSpan(spanMs: number): string {
  const minutes = Math.max(1, Math.round(spanMs / MINUTE_MS));
  return minutes < 60
    ? t('cluster-view:databases.minutes', { minutes })
    : formatDuration(minutes * MINUTE_MS);
}

const formatSize = (mb: number): string =>
  mb < 1024
    ? t('common:size.mb', { value: formatNumber(mb) })
    : t('common:size.gb', { value: formatNumber(mb / 1024, 1) });

export function describeLogDisk({ path, sizeMb, freeMb, fullAt }: LogDiskView, now: number): GaugeCard {
  const fraction = 1 - freeMb / sizeMb;
  const isLow = fraction >= NEARLY_FULL || (fullAt !== null && fullAt - now < FULL_SOON_MS);
  const level = freeMb === 0 ? 'full' : isLow ? 'low' : 'enough';
  const free = t('cluster-view:databases.free', { size: formatSize(freeMb) });
  const time = fullAt === null ? null : formatSpan(fullAt - now);
  return card(
    {
      title: t('cluster-view:databases.logs', { path }),
      status: t('cluster-view:databases.used', { percent: formatPercent(fraction, 0) }),
      tone: ({ full: 'alarm', low: 'warning', enough: 'good' } as const)[level],
      detail: time === null ? free : `${free} · ${t('cluster-view:databases.fullIn', { time })}`,
      fraction,
    },
    t(`cluster-view:databases.space.${level}`),
    time === null ? '' : t('cluster-view:databases.forecast'),
  );
}

function describeBackups({ name, fullBackupAt, lastBackup }: ServerDatabasesView, now: number): GaugeCard {
  const isStale = fullBackupAt === null || now - (lastBackup?.endedAt ?? 0) > STALE_BACKUP_MS;
  const missing = fullBackupAt === null ? 'missing' : 'overdue';
  const state = lastBackup?.hasErrors === true ? 'failed' : isStale ? missing : 'current';
  return card({
    title: t('cluster-view:databases.backup', { server: name }),
    status: t(`cluster-view:databases.backupState.${state}`),
    tone: state === 'failed' ? 'alarm' : isStale ? 'warning' : 'good',
    detail:
      fullBackupAt === null
        ? t('cluster-view:databases.noFullBackup')
        : t('cluster-view:databases.fullBackupAge', { time: formatSpan(now - fullBackupAt) }),
    fraction: null,
  });
}

function describeJob({ kind, subject, startedAt, endsAt }: DatabaseJobView, now: number): GaugeCard {
  const isTool = kind !== 'backup' && kind !== 'restore' && kind !== 'recoveryRestore' && kind !== 'merge';
  return card({
    title: subject,
    status: t('cluster-view:databases.left', { time: formatSpan(endsAt - now) }),
    tone: 'warning',
    detail: isTool ? t(`values:databaseTool.${kind}`) : t(`cluster-view:databases.job.${kind}`),
    fraction: Math.max(0, now - startedAt) / (endsAt - startedAt),
  });
}

function describeStore({ name, mailboxes, problem }: StoreProblemView): GaugeCard {
  const tone: WallTone = problem === 'empty' || mailboxes === 0 ? 'warning' : 'alarm';
  return card(
    { title: name, status: '', tone, detail: t(`cluster-view:databases.store.${problem}`), fraction: null },
    mailboxes === 0 ? '' : t('cluster-view:databases.mailboxes', { mailboxes: formatNumber(mailboxes) }),
  );
}

/** Returns a server's cards: its backups, its running jobs and the stores that need attention. */
export const describeServerDatabases = (server: ServerDatabasesView, now: number): readonly GaugeCard[] => [
  describeBackups(server, now),
  ...server.jobs.map((job) => describeJob(job, now)),
  ...server.stores.map(describeStore),
];
