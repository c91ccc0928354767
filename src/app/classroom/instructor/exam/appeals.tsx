import { Suspense, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { examRoutes } from '#api';
import type { ExamSessionOverview } from '#exam';
import { lazyView } from '#ui';
import { ActionButton } from '../../../shell/controls/button.tsx';
import { Card } from '../../../shell/controls/card.tsx';
import { useImpactCheck } from '../impact/use-impact-check.tsx';
import type { SessionAction } from './use-exam-session.ts';

/** The appeal dialog, loaded on demand with the exam translations that its questions and labs need. */
const AppealDialog = lazyView(async () => (await import('./appeal-dialog.tsx')).AppealDialog);

type Appeal = ExamSessionOverview['appeals'][number];

const keyOf = ({ seat, task }: Appeal): string => `${seat} ${task}`;

/** Lists the candidates' appeals, with unanswered ones first. */
export function AppealList(props: {
  readonly classId: string;
  readonly overview: ExamSessionOverview;
  readonly act: SessionAction;
}) {
  const { t } = useTranslation('class');
  const { classId, overview, act } = props;
  const [open, setOpen] = useState<string | null>(null);
  const nameOf = ({ seat }: Appeal) => overview.candidates.find(({ id }) => id === seat)?.name ?? '';
  const isWithdrawn = ({ task }: Appeal) => overview.withdrawn.some((one) => one.task === task);
  const isDone = (appeal: Appeal) => appeal.answer !== null || isWithdrawn(appeal);
  const appeals = overview.appeals.toSorted((one, other) => Number(isDone(one)) - Number(isDone(other)));
  const shown = appeals.find((appeal) => keyOf(appeal) === open);
  const state = (appeal: Appeal) =>
    isWithdrawn(appeal) ? t('appeal.withdrawn') : (appeal.answer ?? t('appeal.open'));
  const [check, impactDialog] = useImpactCheck();
  const withdraw = async ({ task }: Appeal, why: string) => {
    const isConfirmed = await check({
      classId,
      change: { withdrawnTask: task },
      title: t('appeal.withdrawTitle'),
      confirm: t('appeal.withdraw'),
    });
    if (!isConfirmed) return;
    act(examRoutes.withdrawTask({ id: classId, body: { task, why } }));
    setOpen(null);
  };
  return (
    <section className="exam-appeals" aria-labelledby="appeals">
      <h2 id="appeals">{t('appeal.title')}</h2>
      <ul className="class-list">
        {appeals.map((appeal) => (
          <Card as="li" key={keyOf(appeal)}>
            <div>
              <strong>{nameOf(appeal)}</strong>: {appeal.said}
              <p className="class-quiet">{state(appeal)}</p>
            </div>
            <ActionButton
              kind={isDone(appeal) ? 'quiet' : 'primary'}
              aria-label={`${t('appeal.look')}: ${nameOf(appeal)}, ${appeal.said}`}
              onPress={() => setOpen(keyOf(appeal))}
            >
              {t('appeal.look')}
            </ActionButton>
          </Card>
        ))}
      </ul>
      {shown !== undefined && (
        <Suspense fallback={null}>
          <AppealDialog
            appeal={shown}
            name={nameOf(shown)}
            isWithdrawn={isWithdrawn(shown)}
            onClose={() => setOpen(null)}
            onAnswer={(answer) => {
              act(examRoutes.answerAppeal({ id: shown.seat, body: { task: shown.task, answer } }));
              setOpen(null);
            }}
            onWithdraw={(why) => void withdraw(shown, why)}
          />
        </Suspense>
      )}
      {impactDialog}
    </section>
  );
}
