import { use, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { findAnswerHints, type ObjectiveView } from '#session';
import type { Game } from '../../../game/game.ts';
import { getLocalizedLevelText } from '../../../game/level-text.ts';
import { describeMissingParts } from '../../../game/missing-parts.ts';
import { useHasSeenAnswer } from '../../../game/use-seen-answer.ts';
import { ConfirmDialog } from '../../../shell/controls/dialog.tsx';
import { type MenuAction, MenuButton } from '../../../shell/controls/menu.tsx';
import { useCoachToggle } from '../coach-switch.tsx';
import { VisiblePanelsContext } from '../gradual/visible-panels.ts';
import { OpenHandbookContext } from '../handbook-provider.tsx';

interface HelpMenuProps {
  readonly game: Game;
  /** Brings the objectives into view, where a hint appears. */
  readonly onHint: () => void;
  readonly onBriefing: () => void;
  readonly onShortcuts: () => void;
}

const listOpenObjectives = ({ director }: Game): readonly ObjectiveView[] =>
  director.objectives().filter(({ state, isUndone }) => state === 'open' || isUndone);

const isAnswerNext = ({ session }: Game, { id, hintsShown }: ObjectiveView): boolean =>
  findAnswerHints(session.level)[id] === hintsShown + 1;

/** Offers what is missing, then the next hint, then the coach, and the references. */
export function HelpMenu({ game, onHint, onBriefing, onShortcuts }: HelpMenuProps) {
  const { t, i18n } = useTranslation(['room', 'app']);
  const { director, can, session, grading } = game;
  const coach = useCoachToggle(game);
  const openHandbook = use(OpenHandbookContext);
  const hasHints = use(VisiblePanelsContext).objectives && can.objectives && can.hints;
  const hasForfeited = useHasSeenAnswer(game);
  /** The objective whose answer awaits the trainee's confirmation. */
  const [asked, setAsked] = useState<string | null>(null);
  const reveal = (objective: string) => {
    setAsked(null);
    director.revealHint(objective);
    onHint();
  };
  const listHints = (view: ObjectiveView, isOnly: boolean): readonly (MenuAction | false)[] => {
    const title = getLocalizedLevelText(session.level, i18n.language, session.frame().world)?.objectives[
      view.id
    ]?.title;
    const named = (label: string) => (isOnly ? label : `${label}: ${title ?? view.id}`);
    const isAnswer = isAnswerNext(game, view);
    return [
      view.missing.length > 0 &&
        describeMissingParts(game, view).length === 0 && {
          label: named(t('objectives.showMissing')),
          onAction: () => {
            director.revealMissingParts(view.id);
            onHint();
          },
        },
      view.hintsShown < view.hints &&
        (can.answerHint || !isAnswer) && {
          label: named(t('objectives.hintStage', { stage: view.hintsShown + 1, all: view.hints })),
          onAction: () => (isAnswer && grading !== null && !hasForfeited ? setAsked : reveal)(view.id),
        },
    ];
  };
  const listActions = () =>
    [
      ...(hasHints ? listOpenObjectives(game) : []).flatMap((view, _, all) =>
        listHints(view, all.length === 1),
      ),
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
        footer={hasHints && <HintCost game={game} hasForfeited={hasForfeited} />}
      >
        <span aria-hidden="true">?</span> <span className="top-word">{t('help.open')}</span>
      </MenuButton>
      {asked !== null && (
        <ConfirmDialog
          title={t('objectives.answer.title')}
          body={t('objectives.answer.body')}
          confirm={t('objectives.answer.confirm')}
          onConfirm={() => reveal(asked)}
          onCancel={() => setAsked(null)}
        />
      )}
    </>
  );
}

function HintCost({ game, hasForfeited }: { readonly game: Game; readonly hasForfeited: boolean }) {
  const { t } = useTranslation('room');
  const open = listOpenObjectives(game);
  const hasAnswer = open.some(({ id }) => id in findAnswerHints(game.session.level));
  const getNote = () => {
    if (!game.can.answerHint) return open.some((view) => isAnswerNext(game, view)) ? 'off' : 'free';
    if (hasForfeited) return 'forfeited';
    return game.grading !== null && hasAnswer ? 'cost' : 'free';
  };
  return open.length > 0 && <p className="app-menu-note">{t(`objectives.answer.${getNote()}`)}</p>;
}
