import { useEffect, useId, useMemo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { t as anyText } from '#i18n';
import { ok } from '#kernel';
import { getRunDisclosure } from '../../../game/run-disclosure.ts';
import { rejectObserver, wrapSession } from '../../../game/wrap-session.ts';
import { ApiErrorNotice } from '../../../platform/api/api-error-notice.tsx';
import type { ApiError } from '../../../platform/api/api-request.ts';
import { useApiQuery } from '../../../platform/api/use-api-query.ts';
import { ReadOnlyRoom } from '../../../play/rack-room/read-only-room.tsx';
import { Card } from '../../../shell/controls/card.tsx';
import { SelectField } from '../../../shell/controls/field.tsx';
import { ErrorBoundary } from '../../../shell/error-boundary.tsx';
import { useInstructorApi } from '../data/instructor-api.ts';
import { replaySeatAttempt } from '../data/seat-runs.ts';
import { type DeskListener, followDesk } from './follow-desk.ts';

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
  const [followProblem, onProblem] = useState<ApiError | null>(null);
  // Following a desk changes its session, so a cached one cannot be used again.
  const { data, problem, refresh } = useApiQuery([useId(), seatId], async () => {
    const replayed = await replaySeatAttempt(api, seatId);
    if (!replayed.ok) return replayed;
    return ok({
      follow: (listener: DeskListener) => followDesk(api, replayed.value, listener),
      session: wrapSession(replayed.value.session, { submit: rejectObserver }),
    });
  });
  useEffect(() => data?.follow({ onProblem, onDiverged: refresh }), [data, refresh]);
  return { session: data?.session ?? null, problem: problem ?? followProblem };
}
