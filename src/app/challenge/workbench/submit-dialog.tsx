import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { awardDesignMedal } from '#session';
import type { Game } from '../../game/game.ts';
import { navigate } from '../../platform/routes/use-route.ts';
import { useServices } from '../../platform/services.ts';
import { submitWithFeedback } from '../../play/rack-room/hardware-commands.ts';
import { RadioGroupField } from '../../shell/controls/choice.tsx';
import { ModalForm } from '../../shell/controls/dialog.tsx';
import { explainMedal } from '../results/design-verdict.ts';
import { storeSubmittedDesign } from '../results/submitted-designs.ts';
import type { Attempts } from './use-attempts.ts';
import type { Workbench } from './workbench.ts';
import { AttemptSummary } from './your-designs.tsx';

/** Submits one of the tested designs, after showing the medal that it earns. */
export function SubmitDialog(props: {
  readonly game: Game;
  readonly bench: Workbench;
  readonly attempts: Attempts;
  readonly onClose: () => void;
}) {
  const { t } = useTranslation('challenge');
  const { game, attempts } = props;
  const { rules, session } = props.bench;
  const { storage } = useServices();
  const tested = attempts.all.filter(({ scores }) => scores !== undefined).toReversed();
  const passed = tested.flatMap(({ number, scores }) =>
    scores === undefined || awardDesignMedal(rules, scores) === 'none' ? [] : number,
  );
  // The design on screen is proposed, unless it would fail the challenge and another one would not.
  const shown = attempts.shown?.number;
  const [number, setNumber] = useState(passed.find((one) => one === shown) ?? passed[0] ?? shown);
  const chosen = tested.find((attempt) => attempt.number === number) ?? tested[0];
  const submit = () => {
    if (chosen === undefined) return;
    props.onClose();
    if (!submitWithFeedback(session, { type: 'submitDesign', attempt: chosen.number }).ok) return;
    void storeSubmittedDesign(storage, session.level, chosen.design);
    navigate(game.exit);
  };
  return (
    <ModalForm
      title={t('submit.title')}
      submitLabel={t('submit.confirm')}
      isSubmitDisabled={chosen === undefined}
      onSubmit={submit}
      onClose={props.onClose}
    >
      <p>{t(chosen === undefined ? 'submit.untested' : 'submit.lead')}</p>
      {chosen !== undefined && attempts.isOutdated && <p className="app-notice">{t('submit.outdated')}</p>}
      {chosen !== undefined && (
        <RadioGroupField
          className="challenge-choices"
          aria-label={t('designs.title')}
          size="small"
          value={chosen.number}
          options={tested.map((attempt) => ({
            id: attempt.number,
            label: (
              <span className="challenge-attempt">
                <AttemptSummary attempt={attempt} rules={rules} />
              </span>
            ),
          }))}
          onChange={setNumber}
        />
      )}
      {chosen?.scores !== undefined && (
        <p className="challenge-status" role="status">
          {t(`submit.earns.${awardDesignMedal(rules, chosen.scores)}`, { number: chosen.number })}{' '}
          {explainMedal(rules, chosen.scores)}
        </p>
      )}
    </ModalForm>
  );
}
