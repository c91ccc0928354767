import { type RefObject, use, useEffect, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { Game } from '../../game/game.ts';
import { exportRun } from '../../game/saves/export-run.ts';
import { isSealed } from '../../game/sealed-run.ts';
import { useSessionValue } from '../../game/use-frame.ts';
import { canOpenRoute } from '../../platform/routes/page-host.ts';
import { hrefOf } from '../../platform/routes/route.ts';
import { useServices, useSettings } from '../../platform/services.ts';
import { OfflineStatusItem } from '../../platform/updates/offline-status.tsx';
import { ActionButton, LinkButton } from '../../shell/controls/button.tsx';
import { useCoachToggle } from './coach-switch.tsx';
import { hasGradualPanels } from './gradual/visible-panels.ts';
import { OpenHandbookContext } from './handbook-provider.tsx';

interface GameMenuProps {
  readonly game: Game;
  readonly onHelp: () => void;
  readonly onBriefing: () => void;
  readonly onRestart: () => void;
}

const link = (text: string, href: string) => (
  <li>
    <LinkButton kind="quiet" href={href}>
      {text}
    </LinkButton>
  </li>
);

const COURSE = { screen: 'course', unknown: null } as const;

/** The in-game menu, with navigation links and actions such as export and restart. */
export function GameMenu({ game, onHelp, onBriefing, onRestart }: GameMenuProps) {
  const { t } = useTranslation(['app', 'room', 'coach']);
  const coach = useCoachToggle(game);
  const { storage } = useServices();
  const [{ showsAllPanels }, change] = useSettings();
  const openHandbook = use(OpenHandbookContext);
  const [isOpen, setIsOpen] = useState(false);
  const root = useRef<HTMLDivElement>(null);
  const isWithheld = useSessionValue(game.session, (world) => isSealed(game, world));
  const { can } = game;
  const close = () => setIsOpen(false);
  useCloseOnOutsideClick(root, isOpen, setIsOpen);
  const button = (text: string, run: () => void) => (
    <li>
      <ActionButton
        kind="quiet"
        onPress={() => {
          close();
          // A closing dialog restores focus to its opener. This item will be gone, so focus the menu button.
          root.current?.querySelector('button')?.focus();
          run();
        }}
      >
        {text}
      </ActionButton>
    </li>
  );
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: handles Escape from any focused descendant
    <div
      className="menu"
      ref={root}
      onKeyDown={(event) => {
        if (event.key !== 'Escape' || !isOpen) return;
        event.stopPropagation();
        close();
        root.current?.querySelector('button')?.focus();
      }}
    >
      <ActionButton
        aria-label={`☰ ${t('room:play.menu')}`}
        aria-expanded={isOpen}
        onPress={() => setIsOpen(!isOpen)}
      >
        ☰ <span className="top-word">{t('room:play.menu')}</span>
      </ActionButton>
      {isOpen && (
        <ul className="menu-list app-card">
          {coach !== null && button(t(coach.label), coach.toggle)}
          {hasGradualPanels(game) &&
            button(t(showsAllPanels ? 'room:gradual.showFewer' : 'room:gradual.showAll'), () =>
              change({ showsAllPanels: !showsAllPanels }),
            )}
          {button(t('room:play.menuHelp'), onHelp)}
          {can.objectives && button(t('room:play.menuBriefing'), onBriefing)}
          {can.debrief && !isWithheld && link(t('room:play.menuDebrief'), hrefOf(game.exit))}
          {can.export &&
            !isWithheld &&
            button(t('room:play.menuExport'), () => void exportRun(storage, game.session))}
          {can.restart &&
            button(t(can.faults ? 'room:play.restartConfirm' : 'room:play.menuRestart'), onRestart)}
          {openHandbook && button(t('course.handbook'), () => openHandbook(null))}
          {link(t('room:play.menuSettings'), hrefOf({ screen: 'settings' }))}
          {canOpenRoute(COURSE) && link(t('room:play.menuCourse'), hrefOf(COURSE))}
          <OfflineStatusItem />
        </ul>
      )}
    </div>
  );
}

/** Closes the menu when the user clicks outside it. */
function useCloseOnOutsideClick(
  root: RefObject<HTMLElement | null>,
  isOpen: boolean,
  setIsOpen: (isOpen: boolean) => void,
): void {
  useEffect(() => {
    if (!isOpen) return;
    const onPointer = (event: PointerEvent) => {
      if (event.target instanceof Node && root.current?.contains(event.target) !== true) setIsOpen(false);
    };
    document.addEventListener('pointerdown', onPointer, true);
    return () => document.removeEventListener('pointerdown', onPointer, true);
  }, [root, isOpen, setIsOpen]);
}
