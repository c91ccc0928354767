import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { ReviewSchedule } from '../../platform/progress/review-schedule.ts';
import { navigate } from '../../platform/routes/use-route.ts';
import { ActionButton } from '../../shell/controls/button.tsx';
import { Card } from '../../shell/controls/card.tsx';
import { getNextQuestionRoute, getPracticeQueue } from './practice-queue.ts';

/** Shows the review queue of one exam or module, or of all questions. */
export function QueueRow(props: {
  readonly scope: string | null;
  readonly name: string;
  readonly schedule: ReviewSchedule;
  readonly isPrimary: boolean;
  /** Replaces the visible name. */
  readonly children?: ReactNode;
}) {
  const { t } = useTranslation('practice');
  const { scope, name, schedule } = props;
  const queue = getPracticeQueue(scope, schedule);
  const [due, fresh] = [queue.due.length, queue.fresh.length];
  const label = t(due + fresh > 0 ? 'start' : 'nothing');
  return (
    <Card as="li" className="practice-row">
      <div>
        {props.children ?? <strong>{name}</strong>}
        <p className="study-quiet">{t('standing', { due, fresh, known: queue.known })}</p>
      </div>
      <ActionButton
        kind={props.isPrimary ? 'primary' : undefined}
        isDisabled={due + fresh === 0}
        aria-label={`${label}: ${name}`}
        onPress={() => navigate(getNextQuestionRoute(scope, schedule))}
      >
        {label}
      </ActionButton>
    </Card>
  );
}
