import { useTranslation } from 'react-i18next';
import { z } from 'zod/mini';
import { apiRequest } from '../api/api-request.ts';
import { useApiQuery } from '../api/use-api-query.ts';
import { useSessionValue } from '../game/use-frame.ts';
import type { ActiveSeat } from './open-seat.ts';

const POLL_MS = 30_000;

const gradingSchema = z.object({
  /** Why an attempt that ends now would not be graded. */
  notice: z.optional(z.enum(['closed', 'overdue', 'attemptLimit'])),
  /** The number of finished attempts that can still be graded. */
  attemptsLeft: z.optional(z.number()),
});

/** In a lab, shows how many graded attempts remain, or why further attempts are not graded. */
export function LabGradingStatus({ activeSeat: { token, game } }: { readonly activeSeat: ActiveSeat }) {
  const { t } = useTranslation('class');
  const outcome = useSessionValue(game.session, ({ goal }) => goal.outcome);
  // Finishing uses up an attempt, so a new outcome reloads the status. The panel already reports being offline.
  const { data } = useApiQuery(
    ['grading', token, outcome],
    () => apiRequest('GET', 'seat', { token }),
    gradingSchema,
    POLL_MS,
  );
  const { notice, attemptsLeft } = data ?? {};
  if (notice !== undefined)
    return (
      <p className="app-notice" role="status">
        {t(`strip.notGraded.${notice}`)}
      </p>
    );
  return attemptsLeft === undefined ? null : <p>{t('strip.attemptsLeft', { count: attemptsLeft })}</p>;
}
