import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { getLevelActivity, isRealTime } from '#session';
import type { Game } from '../../game/game.ts';
import { useCompiledLevelTitle } from '../../game/level-text.ts';
import { modes } from '../../game/modes.ts';
import { hidesSteps } from '../../game/own-run.ts';
import { useStore } from '../../platform/store/external-store.ts';
import { DialogCloseActions, ModalDialog } from '../../shell/controls/dialog.tsx';
import { BriefingContent, BriefingTopologyAndObjectives } from '../briefing/briefing-sections.tsx';
import { usePauseWhileMounted } from './use-pause-while-mounted.ts';

/** Shows the briefing during a run and pauses the simulation while it is open. */
export function BriefingDialog(props: {
  readonly game: Game;
  readonly note?: ReactNode;
  readonly onClose: () => void;
}) {
  const { t } = useTranslation(['briefing', 'room', 'incident']);
  const { game, onClose } = props;
  const { level } = game.session;
  const { title, lang } = useCompiledLevelTitle(level);
  usePauseWhileMounted(game);
  const clockNote = t(getClockNoteKey(game, useStore(game.isLed)));
  return (
    <ModalDialog title={<span lang={lang}>{title}</span>} onClose={onClose} size="page">
      {getLevelActivity(level).hasSimulation && props.note === undefined && (
        <p className="app-notice briefing-clock">
          {modes[game.mode].clock === 'exam' ? <ExamClockNote /> : clockNote}
        </p>
      )}
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: scrollable regions must be keyboard focusable */}
      <section className="briefing-sheet" tabIndex={0} aria-label={t('room:play.menuBriefing')}>
        {props.note}
        <BriefingContent
          level={level}
          explainsTerms={game.can.handbook}
          hidesSteps={hidesSteps(game)}
          isPlanFirst
        />
        <div className="briefing-column">
          <BriefingTopologyAndObjectives
            level={level}
            explainsTerms={game.can.handbook}
            hidesSteps={hidesSteps(game)}
          />
        </div>
      </section>
      <DialogCloseActions kind="primary" onClose={onClose} />
    </ModalDialog>
  );
}

function getClockNoteKey({ session, pacer }: Game, isLed: boolean) {
  if (isLed) return 'briefing:clockLed';
  if (!isRealTime(session.frame().world)) return 'briefing:clockStands';
  return pacer.pace() === 'paused' ? 'briefing:clockStarts' : 'incident:realTime.clockRuns';
}

/**
 * The note about the exam clock. It is a separate component because `exam` translations load only in exams.
 */
function ExamClockNote() {
  return useTranslation('exam').t('run.clocks');
}
