import { useTranslation } from 'react-i18next';
import { BriefingPicture, BriefingStory } from '../briefing/briefing-parts.tsx';
import type { Game } from '../game/game.ts';
import { useTitleOf } from '../game/level-text.ts';
import { ModalDialog } from '../shell/confirm-dialog.tsx';
import { useStandingClock } from './use-standing-clock.ts';

/** Shows the briefing during a run and pauses the simulation while it is open. */
export function BriefingDialog(props: { readonly game: Game; readonly onClose: () => void }) {
  const { t } = useTranslation(['app', 'room']);
  const { game, onClose } = props;
  const { level } = game.session;
  useStandingClock(game);
  return (
    <ModalDialog title={useTitleOf(level)} onClose={onClose} size="page">
      <p className="app-notice briefing-clock">{game.isExam ? <ExamClocks /> : t('brief.clockStands')}</p>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: scrollable regions must be keyboard focusable */}
      <section className="briefing-sheet" tabIndex={0} aria-label={t('room:play.menuBriefing')}>
        <BriefingStory level={level} isPlanFirst />
        <div className="briefing-column">
          <BriefingPicture level={level} />
        </div>
      </section>
      <div className="app-row app-dialog-actions">
        <button type="button" className="app-button" data-kind="primary" onClick={onClose}>
          {t('shell.close')}
        </button>
      </div>
    </ModalDialog>
  );
}

/** A separate component because the `exam` translations are loaded only during exams. */
function ExamClocks() {
  return useTranslation('exam').t('run.clocks');
}
