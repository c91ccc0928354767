import { use } from 'react';
import { useTranslation } from 'react-i18next';
import { canPlanHelp, findAnswerHints, type ObjectiveView } from '#session';
import type { Game } from '../../../game/game.ts';
import {
  countGeneralHints,
  getHintRequests,
  isActionable,
  listOpenObjectives,
  revealHints,
} from '../../../game/help/hint-requests.ts';
import { getLocalizedLevelText } from '../../../game/level-text.ts';
import { describeMissingParts } from '../../../game/missing-parts.ts';
import { hidesSteps } from '../../../game/own-run.ts';
import { useSessionValue } from '../../../game/use-frame.ts';
import { useHasSeenAnswer } from '../../../game/use-seen-answer.ts';
import { type MenuAction, MenuButton } from '../../../shell/controls/menu.tsx';
import { submitWithFeedback } from '../../rack-room/hardware-commands.ts';
import { useCoachToggle } from '../coach-switch.tsx';
import { VisiblePanelsContext } from '../gradual/visible-panels.ts';
import { OpenHandbookContext } from '../handbook-provider.tsx';
import { useAnswerPrompt } from './use-answer-prompt.tsx';

interface HelpMenuProps {
  readonly game: Game;
  /** Brings the objectives into view, where a hint appears. */
  readonly onHint: () => void;
  readonly onBriefing: () => void;
  readonly onShortcuts: () => void;
}

const isAnswerNext = ({ session }: Game, { id, hintsShown }: ObjectiveView): boolean =>
  findAnswerHints(session.level)[id] === hintsShown + 1;

/** Offers what is missing, then the next hint, then the coach, and the references. */
export function HelpMenu({ game, onHint, onBriefing, onShortcuts }: HelpMenuProps) {
  const { t, i18n } = useTranslation(['room', 'app', 'hints', 'incident']);
  const { director, can, session } = game;
  const coach = useCoachToggle(game);
  const openHandbook = use(OpenHandbookContext);
  const isHidden = useSessionValue(session, () => hidesSteps(game));
  const hasHints = use(VisiblePanelsContext).objectives && can.hints && !isHidden;
  const { confirm, dialog } = useAnswerPrompt(game);
  /** After the last hint, the trainee can ask for each further action. */
  const toNextHint = (view: ObjectiveView | null, shown: number, all: number) => {
    const again = t(canPlanHelp(session) ? 'hints:nextAction' : 'hints:show');
    return {
      label: shown < all ? t('objectives.hintStage', { stage: shown + 1, all }) : again,
      onAction() {
        revealHints(game, view, Math.min(shown + 1, all));
        onHint();
      },
    };
  };
  const listHints = (view: ObjectiveView, isOnly: boolean): readonly (MenuAction | false)[] => {
    const title = getLocalizedLevelText(session.level, i18n.language, session.frame().world)?.objectives[
      view.id
    ]?.title;
    const named = (label: string) => (isOnly ? label : `${label}: ${title ?? view.id}`);
    const isAnswer = isAnswerNext(game, view);
    const next =
      view.hints > 0 && (can.answerHint || !isAnswer) && toNextHint(view, view.hintsShown, view.hints);
    return [
      view.missing.length > 0 &&
        describeMissingParts(game, view).length === 0 && {
          label: named(t('objectives.showMissing')),
          onAction: () => {
            director.revealMissingParts(view.id);
            onHint();
          },
        },
      next && { label: named(next.label), onAction: isAnswer ? () => confirm(next.onAction) : next.onAction },
    ];
  };
  const listAllHints = () => {
    const open = listOpenObjectives(game).filter((view) => isActionable(game, view));
    return open.length > 0
      ? open.flatMap((view) => listHints(view, open.length === 1))
      : [toNextHint(null, getHintRequests(game).general.get(), countGeneralHints(game))];
  };
  const showSteps = () => {
    submitWithFeedback(session, { type: 'useAid', aid: 'help' });
    onHint();
  };
  const listActions = () =>
    [
      isHidden && { label: t('incident:own.showSteps'), onAction: showSteps },
      ...(hasHints && session.frame().world.goal.outcome === 'running' ? listAllHints() : []),
      coach !== null && { label: t(coach.label), onAction: coach.toggle },
      can.objectives && { label: t('play.menuBriefing'), onAction: onBriefing },
      openHandbook !== undefined && { label: t('app:course.handbook'), onAction: () => openHandbook(null) },
      { label: t('help.title'), onAction: onShortcuts },
    ].filter((action) => action !== false);
  return (
    <>
      <MenuButton
        className="help-menu"
        aria-label={t('help.open')}
        actions={listActions}
        footer={
          isHidden ? (
            <p className="app-menu-note">{t('incident:own.helpCost')}</p>
          ) : (
            hasHints && <HintCost game={game} />
          )
        }
      >
        <span aria-hidden="true">?</span> <span className="top-word">{t('help.open')}</span>
      </MenuButton>
      {dialog}
    </>
  );
}

function HintCost({ game }: { readonly game: Game }) {
  const { t } = useTranslation('room');
  const hasForfeited = useHasSeenAnswer(game);
  const open = listOpenObjectives(game);
  const hasAnswer = open.some(({ id }) => id in findAnswerHints(game.session.level));
  const getNote = () => {
    if (!game.can.answerHint) return open.some((view) => isAnswerNext(game, view)) ? 'off' : 'free';
    if (hasForfeited) return 'forfeited';
    return game.grading !== null && hasAnswer ? 'cost' : 'free';
  };
  return open.length > 0 && <p className="app-menu-note">{t(`objectives.answer.${getNote()}`)}</p>;
}
