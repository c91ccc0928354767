import { useId, useState } from 'react';
import { createPortal } from 'react-dom';
import { useTranslation } from 'react-i18next';
import { describeCommand } from '#content';
import type { World } from '#domain';
import { t as anyText, translate } from '#i18n';
import { ms, SECOND_MS } from '#kernel';
import type { Game } from '../game/game.ts';
import { listSandboxActions } from '../game/undo-history.ts';
import { showNotice } from '../play/messages/notices.ts';
import { formatSimulatedClock, weekdayKey } from '../play/room/clock-text.ts';
import { ActionButton } from '../shell/controls/button.tsx';
import { DialogActions, ModalDialog } from '../shell/controls/dialog.tsx';
import { RangeInput } from '../shell/controls/input.tsx';

const STEP_BACK_SECONDS = 10;

const formatTime = (world: World, at: number): string =>
  `${anyText(`common:weekday.${weekdayKey(world, at)}`)} ${formatSimulatedClock(world, at)}`;

/** Pauses the simulation, so that the user can look around, and announces the new time. */
function finishRewind({ pacer, session }: Game): void {
  pacer.setPace('paused');
  const { world } = session.frame();
  showNotice('done', anyText('sandbox:rewind.done', { time: formatTime(world, world.now) }));
}

/** Returns the run to an earlier time, or to just before a command or fault. */
export function RewindPanel({ game }: { readonly game: Game }) {
  const { t } = useTranslation('sandbox');
  const [isOpen, setOpen] = useState(false);
  const { session } = game;
  const stepBack = () => {
    session.rewindTo(ms(Math.max(0, session.frame().world.now - STEP_BACK_SECONDS * SECOND_MS)));
    finishRewind(game);
  };
  const open = () => {
    game.pacer.setPace('paused');
    setOpen(true);
  };
  return (
    <section className="side-part" aria-labelledby="sandbox-rewind">
      <h2 className="app-eyebrow" id="sandbox-rewind">
        {t('rewind.title')}
      </h2>
      <div className="app-row">
        <ActionButton size="small" onPress={stepBack}>
          {t('rewind.stepBack', { seconds: STEP_BACK_SECONDS })}
        </ActionButton>
        <ActionButton size="small" onPress={open}>
          {t('rewind.open')}
        </ActionButton>
      </div>
      {/* A narrow window hides the sidebar, and an invisible modal dialog would block the page. */}
      {isOpen &&
        createPortal(
          <RewindDialog game={game} onClose={() => setOpen(false)} />,
          document.querySelector('.play') ?? document.body,
        )}
    </section>
  );
}

function RewindDialog({ game, onClose }: { readonly game: Game; readonly onClose: () => void }) {
  const { t } = useTranslation(['sandbox', 'app']);
  const id = useId();
  const { session } = game;
  const { world } = session.frame();
  const firstSecond = Math.ceil((session.base?.world.now ?? 0) / SECOND_MS);
  const lastSecond = Math.max(firstSecond, Math.floor(world.now / SECOND_MS));
  const [second, setSecond] = useState(lastSecond);
  const time = formatTime(world, second * SECOND_MS);
  const finish = () => {
    finishRewind(game);
    onClose();
  };
  const rewind = () => {
    session.rewindTo(ms(second * SECOND_MS));
    finish();
  };
  return (
    <ModalDialog title={t('rewind.title')} onClose={onClose}>
      <div className="sandbox-rewind">
        <p className="app-text">{t('rewind.lead')}</p>
        <label htmlFor={id}>{t('rewind.time')}</label>
        <RangeInput
          id={id}
          min={firstSecond}
          max={lastSecond}
          value={second}
          aria-valuetext={time}
          onChange={setSecond}
        />
        <div className="app-row">
          <ActionButton kind="primary" onPress={rewind}>
            {t('rewind.toTime', { time })}
          </ActionButton>
        </div>
        <ActionList game={game} onRewound={finish} />
        <DialogActions>
          <ActionButton onPress={onClose}>{t('app:shell.cancel')}</ActionButton>
        </DialogActions>
      </div>
    </ModalDialog>
  );
}

/** Lists the commands and faults, newest first. */
function ActionList({
  game: { session },
  onRewound,
}: {
  readonly game: Game;
  readonly onRewound: () => void;
}) {
  const { t } = useTranslation('sandbox');
  const { world } = session.frame();
  const actions = listSandboxActions(session).toReversed();
  if (actions.length === 0) return null;
  return (
    <>
      <h3>{t('rewind.actions')}</h3>
      <ul className="sandbox-list">
        {actions.map(({ seq, at, command }) => {
          const label = `${formatSimulatedClock(world, at)} ${describeCommand(command, translate)}`;
          const rewind = () => {
            session.takeBack(seq);
            onRewound();
          };
          return (
            <li key={seq}>
              <span>{label}</span>
              <ActionButton size="small" aria-label={`${t('rewind.before')}: ${label}`} onPress={rewind}>
                {t('rewind.before')}
              </ActionButton>
            </li>
          );
        })}
      </ul>
    </>
  );
}
