import { useTranslation } from 'react-i18next';
import { BriefingPicture, BriefingStory } from '../briefing/briefing-parts.tsx';
import type { Game } from '../game/game.ts';
import { useTitleOf } from '../game/level-text.ts';
import { ModalDialog } from '../shell/confirm-dialog.tsx';
import { useStandingClock } from './use-standing-clock.ts';

/** The briefing over the room: everything behind it stays as it is, time too, and the seed is no matter while a run goes on. */
export function BriefingDialog(props: { readonly game: Game; readonly onClose: () => void }) {
  const { t } = useTranslation(['app', 'room']);
  const { game, onClose } = props;
  const { level } = game.session;
  useStandingClock(game);
  return (
    <ModalDialog title={useTitleOf(level)} onClose={onClose} size="page">
      <p className="app-notice briefing-clock">{game.isExam ? <ExamClocks /> : t('brief.clockStands')}</p>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls must be in reach of the keyboard */}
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

/** On its own, since only exams have fetched these texts. */
function ExamClocks() {
  return useTranslation('exam').t('run.clocks');
}
