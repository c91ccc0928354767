import { useMemo } from 'react';
import { useTranslation } from 'react-i18next';
import type { World } from '#domain';
import type { MailLoss } from '#domain/selectors';
import { EMPTY_MAILBOX_WEIGHT_PERCENT, listMailLosses } from '#domain/selectors';
import { t as anyText, formatDuration, formatNumber, formatPercent } from '#i18n';
import type { Session } from '#session';
import { SectionCard } from '../../shell/controls/card.tsx';
import { ToneIcon } from '../../shell/tone.tsx';
import { formatSimulatedClock, weekdayKey } from '../room/clock-text.ts';
import { Statistic } from './run-figures.tsx';
import { listStoreRecoveries, type StoreRecovery } from './store-recoveries.ts';

const formatTime = (world: World, at: number): string =>
  `${anyText(`common:weekday.${weekdayKey(world, at)}`)} ${formatSimulatedClock(world, at).slice(0, 5)}`;

/** Shows how long each lost store took to recover, and which mail is missing. Hidden if no store was lost. */
export function RecoveryCard({ session, world }: { readonly session: Session; readonly world: World }) {
  const { t } = useTranslation('debrief');
  const recoveries = useMemo(() => listStoreRecoveries(session, world), [session, world]);
  const losses = listMailLosses(world);
  if (recoveries.length === 0 && losses.length === 0) return null;
  const weight = formatPercent(EMPTY_MAILBOX_WEIGHT_PERCENT / 100, 0);
  const isUnfinished = recoveries.some(({ completeAt }) => completeAt === null);
  const noLoss = isUnfinished ? 'undecided' : 'none';
  return (
    <SectionCard className="debrief-card case-card" title={t('recovery.title')}>
      {recoveries.map((one) => (
        <RecoveryTimes
          key={[one.server, one.storageGroup, one.store, one.lostAt].join()}
          world={world}
          recovery={one}
        />
      ))}
      <div>
        <h3>{t(world.goal.outcome === 'running' ? 'recovery.missingMail' : 'recovery.lostMail')}</h3>
        {losses.length === 0 && <p>{t(`recovery.loss.${noLoss}`)}</p>}
        {[...new Set(losses.map((loss) => describeLoss(world, loss)))].map((text) => (
          <p key={text}>
            <ToneIcon tone="alarm" /> {text}
          </p>
        ))}
      </div>
      {recoveries.some(({ emptyMs }) => emptyMs > 0) && (
        <p className="app-text">{t('recovery.weight', { weight })}</p>
      )}
    </SectionCard>
  );
}

function RecoveryTimes({ world, recovery }: { readonly world: World; readonly recovery: StoreRecovery }) {
  const { t } = useTranslation('debrief');
  const { store, server, mailboxes, lostAt, serviceAt, completeAt, unavailableMs, emptyMs } = recovery;
  const after = (at: number | null) => (at === null ? t('recovery.notReached') : formatDuration(at - lostAt));
  return (
    <div>
      <h3>
        {t('recovery.store', {
          store,
          server,
          mailboxes: formatNumber(mailboxes),
          time: formatTime(world, lostAt),
        })}
      </h3>
      <dl className="debrief-figures">
        <Statistic label={t('recovery.service')} value={after(serviceAt)} />
        <Statistic label={t('recovery.complete')} value={after(completeAt)} />
        {(serviceAt === null || unavailableMs !== serviceAt - lostAt) && (
          <Statistic label={t('recovery.unavailable')} value={formatDuration(unavailableMs)} />
        )}
        {emptyMs > 0 && <Statistic label={t('recovery.empty')} value={formatDuration(emptyMs)} />}
      </dl>
    </div>
  );
}

function describeLoss(world: World, { server, store, mailboxes, extent, periods }: MailLoss): string {
  const spans = periods.map(([from, to]) =>
    anyText('debrief:recovery.period', {
      from: formatTime(world, from),
      to: formatTime(world, to + 1),
      duration: formatDuration(to + 1 - from),
    }),
  );
  const params = { server, store, mailboxes: formatNumber(mailboxes), periods: spans.join(', ') };
  return anyText(`debrief:recovery.${mailboxes === 0 ? 'publicLoss' : 'loss'}.${extent}`, params);
}
