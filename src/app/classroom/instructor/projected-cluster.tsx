import { useEffect, useMemo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { t as anyText } from '#i18n';
import type { Session } from '#session';
import { getRunDisclosure } from '../../game/run-disclosure.ts';
import { rejectObserver, wrapSession } from '../../game/wrap-session.ts';
import { ApiErrorNotice } from '../../platform/api/api-error-notice.tsx';
import type { ApiError } from '../../platform/api/api-request.ts';
import { ReadOnlyRoom } from '../../play/rack-room/read-only-room.tsx';
import { Card } from '../../shell/controls/card.tsx';
import { SelectField } from '../../shell/controls/field.tsx';
import { ErrorBoundary } from '../../shell/error-boundary.tsx';
import { followDesk } from './follow-desk.ts';
import { useInstructorApi } from './instructor-api.ts';
import { replaySeatAttempt } from './seat-runs.ts';

const RETRY_MS = 2000;

/** Selects a desk by its number. An empty value selects none. */
export function ProjectedDeskField(props: {
  readonly seats: readonly string[];
  readonly value: string;
  readonly onChange: (seatId: string) => void;
}) {
  const { t } = useTranslation('class');
  const { seats, value, onChange } = props;
  return (
    <SelectField
      label={t('projector.cluster')}
      isInline
      value={value}
      options={[
        { id: '', label: t('projector.noCluster') },
        ...seats.map((id, index) => ({ id, label: t('projector.desk', { number: index + 1 }) })),
      ]}
      onChange={onChange}
    />
  );
}

/** Shows one desk's cluster live and without its name. It reveals no more than the trainee can see. */
export function ProjectedCluster({ seatId }: { readonly seatId: string }) {
  const { t } = useTranslation('class');
  const { session, problem } = useFollowedSession(seatId);
  const disclosure = useMemo(
    () => (session === null ? null : getRunDisclosure(session.level, 'watch', true)),
    [session],
  );
  return (
    <>
      <ApiErrorNotice problem={problem} />
      {session === null && problem === null && <p role="status">{anyText('app:shell.loading')}</p>}
      {session !== null && disclosure !== null && (
        <Card className="projector-room">
          <ErrorBoundary name={t('projector.cluster')}>
            <ReadOnlyRoom session={session} disclosure={disclosure} initialLayout="cluster" />
          </ErrorBoundary>
        </Card>
      )}
    </>
  );
}

/** Replays a desk's run and keeps it current. The session rejects commands. */
function useFollowedSession(seatId: string) {
  const api = useInstructorApi();
  const [session, setSession] = useState<Session | null>(null);
  const [problem, setProblem] = useState<ApiError | null>(null);
  useEffect(() => {
    let isActive = true;
    let stop = () => {};
    const connect = async () => {
      const replayed = await replaySeatAttempt(api, seatId);
      if (!isActive) return;
      setProblem(replayed.ok ? null : replayed.error);
      if (!replayed.ok) {
        const timer = setTimeout(() => void connect(), RETRY_MS);
        stop = () => clearTimeout(timer);
        return;
      }
      stop = followDesk(api, replayed.value, { onProblem: setProblem, onDiverged: () => void connect() });
      setSession(wrapSession(replayed.value.session, { submit: rejectObserver }));
    };
    void connect();
    return () => {
      isActive = false;
      stop();
    };
  }, [api, seatId]);
  return { session, problem };
}
