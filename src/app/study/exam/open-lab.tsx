import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { Game } from '../../game/game.ts';
import { hrefOf } from '../../platform/routes/route.ts';
import { GameScreen } from '../../play/room/game-screen.tsx';
import { LinkButton } from '../../shell/controls/button.tsx';
import { createLabRequest, type LabRef, type LabSource } from './exam-labs.ts';

/** Starts or resumes a lab or performance task. Give it the task's ID as its `key`. */
export function OpenLab(props: {
  readonly mode: 'exam' | 'task';
  readonly source: LabSource;
  readonly task: LabRef;
  readonly children: (game: Game, restart: () => void) => ReactNode;
}) {
  const { t } = useTranslation('exam');
  const { mode, source, task, children } = props;
  // Every exam action creates a new source and task, which must not open the lab again.
  const [request] = useState(() => createLabRequest(mode, source, task));
  const back = <LinkButton href={hrefOf(source.pageOf())}>{t('run.back')}</LinkButton>;
  return (
    <GameScreen request={request} back={back}>
      {(game, { restart }) => children(game, restart)}
    </GameScreen>
  );
}
