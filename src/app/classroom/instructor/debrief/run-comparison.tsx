import { useDeferredValue, useId, useMemo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { countAllAffectedUsers, lostUserMs } from '#domain/selectors';
import { formatNumber } from '#i18n';
import { ms } from '#kernel';
import type { Session } from '#session';
import { getLocalizedLevelText } from '../../../game/level-text.ts';
import { ApiErrorNotice } from '../../../platform/api/api-error-notice.tsx';
import { createEventFormatter } from '../../../play/debrief/event-formatter.ts';
import { DebriefEventList } from '../../../play/debrief/event-log.tsx';
import { ClusterSnapshotView } from '../../../play/debrief/snapshot-views.tsx';
import { formatSimulatedClock } from '../../../play/room/clock-text.ts';
import { Card } from '../../../shell/controls/card.tsx';
import { RangeInput } from '../../../shell/controls/input.tsx';
import { LoadingScreen } from '../../../shell/loading-screen.tsx';
import { useResolvedValue } from '../../../shell/use-resolved-value.ts';
import { USER_MS_PER_MINUTE } from '../../../shell/user-minutes.ts';
import { useInstructorApi } from '../data/instructor-api.ts';
import { replaySeatAttempt, type SeatRunSummary } from '../data/seat-runs.ts';
import { haveSameCauses } from './run-highlights.ts';
import '../../../play/debrief/debrief.css';

const STEP_MS = 1000;

/** Compares the event logs and cluster states of two runs at the same simulated time. */
export function RunComparison(props: {
  readonly runs: readonly SeatRunSummary[];
  readonly nameOf: (run: SeatRunSummary) => string;
}) {
  const { t } = useTranslation('class');
  const api = useInstructorApi();
  const id = useId();
  const { runs } = props;
  const replays = useResolvedValue(
    () => Promise.all(runs.map((run) => replaySeatAttempt(api, run.id, run.attempt))),
    runs.map((run) => run.id).join(),
  );
  const endMs = Math.max(1, ...runs.map((run) => run.endMs));
  const [at, setAt] = useState(() => Math.min(...runs.map((run) => run.outages[0]?.fromMs ?? run.endMs)));
  const deferredTime = useDeferredValue(at);
  if (replays === null) return <LoadingScreen />;
  const sessions = replays.map((one) => (one.ok ? one.value.session : null));
  const world = sessions[0]?.frame().world;
  const time = world === undefined ? '' : formatSimulatedClock(world, at);
  return (
    <section className="two-runs" aria-labelledby={`${id}-title`}>
      <h2 id={`${id}-title`}>{t('debrief.compare')}</h2>
      {!haveSameCauses(runs) && <p className="app-notice">{t('debrief.differentCauses')}</p>}
      <ApiErrorNotice problem={replays.find((one) => !one.ok)?.error ?? null} />
      <label className="two-runs-time">
        {t('debrief.instant')} <strong className="class-time">{time}</strong>
        <RangeInput min={0} max={endMs} step={STEP_MS} value={at} aria-valuetext={time} onChange={setAt} />
      </label>
      <div className="two-runs-columns">
        {runs.map((run, index) => {
          const session = sessions[index] ?? null;
          if (session === null) return null;
          return (
            <ComparedRun
              key={run.id}
              name={props.nameOf(run)}
              session={session}
              at={deferredTime}
              onSeek={setAt}
            />
          );
        })}
      </div>
    </section>
  );
}

function ComparedRun(props: {
  readonly name: string;
  readonly session: Session;
  readonly at: number;
  readonly onSeek: (at: number) => void;
}) {
  const { t, i18n } = useTranslation('class');
  const { name, session, at } = props;
  const { world: last } = session.frame();
  const world = useMemo(() => session.worldAt(ms(Math.min(at, last.now))), [session, at, last]);
  const text = getLocalizedLevelText(session.level, i18n.language, last);
  const words = useMemo(
    () =>
      createEventFormatter(
        session.log(),
        session.frame().world.events,
        (objective) => text?.objectives[objective]?.title ?? objective,
      ),
    [session, text],
  );
  return (
    <article className="two-runs-one" aria-label={name}>
      <h3>{name}</h3>
      <p>
        {t('debrief.then', {
          users: formatNumber(countAllAffectedUsers(world)),
          lost: formatNumber(lostUserMs(world) / USER_MS_PER_MINUTE),
        })}
        {at > last.now && ` · ${t('debrief.cameTo', { time: formatSimulatedClock(last) })}`}
      </p>
      <Card className="class-card">
        <DebriefEventList world={last} at={at} onSeek={props.onSeek} formatEvent={words} />
      </Card>
      <ClusterSnapshotView session={session} world={world} title={t('debrief.clusterOf', { name })} />
    </article>
  );
}
