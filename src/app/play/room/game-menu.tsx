import { use } from 'react';
import { useTranslation } from 'react-i18next';
import type { Game } from '../../game/game.ts';
import { exportRun } from '../../game/saves/export-run.ts';
import { isSealed } from '../../game/sealed-run.ts';
import { useSessionValue } from '../../game/use-frame.ts';
import { canOpenRoute } from '../../platform/routes/page-host.ts';
import { hrefOf } from '../../platform/routes/route.ts';
import { useServices, useSettings } from '../../platform/services.ts';
import { OfflineStatus } from '../../platform/updates/offline-status.tsx';
import { type MenuAction, MenuButton } from '../../shell/controls/menu.tsx';
import { useCoachToggle } from './coach-switch.tsx';
import { hasGradualPanels } from './gradual/visible-panels.ts';
import { OpenHandbookContext } from './handbook-provider.tsx';

interface GameMenuProps {
  readonly game: Game;
  readonly onHelp: () => void;
  readonly onBriefing: () => void;
  readonly onRestart: () => void;
}

const COURSE = { screen: 'course', unknown: null } as const;

/** The in-game menu, with navigation links and actions such as export and restart. */
export function GameMenu({ game, onHelp, onBriefing, onRestart }: GameMenuProps) {
  const { t } = useTranslation(['app', 'room']);
  const coach = useCoachToggle(game);
  const { storage } = useServices();
  const [{ showsAllPanels }, change] = useSettings();
  const openHandbook = use(OpenHandbookContext);
  const isWithheld = useSessionValue(game.session, (world) => isSealed(game, world));
  const { can } = game;
  const actions: readonly (MenuAction | false)[] = [
    coach !== null && { label: t(coach.label), onAction: coach.toggle },
    hasGradualPanels(game) && {
      label: t(showsAllPanels ? 'room:gradual.showFewer' : 'room:gradual.showAll'),
      onAction: () => change({ showsAllPanels: !showsAllPanels }),
    },
    { label: t('room:play.menuHelp'), onAction: onHelp },
    can.objectives && { label: t('room:play.menuBriefing'), onAction: onBriefing },
    can.debrief && !isWithheld && { label: t('room:play.menuDebrief'), href: hrefOf(game.exit) },
    can.export &&
      !isWithheld && {
        label: t('room:play.menuExport'),
        onAction: () => void exportRun(storage, game.session),
      },
    can.restart && {
      label: t(can.faults ? 'room:play.restartConfirm' : 'room:play.menuRestart'),
      onAction: onRestart,
    },
    openHandbook !== undefined && { label: t('course.handbook'), onAction: () => openHandbook(null) },
    { label: t('room:play.menuSettings'), href: hrefOf({ screen: 'settings' }) },
    canOpenRoute(COURSE) && { label: t('room:play.menuCourse'), href: hrefOf(COURSE) },
  ];
  return (
    <MenuButton
      className="game-menu"
      aria-label={`☰ ${t('room:play.menu')}`}
      actions={actions.filter((action) => action !== false)}
      footer={<OfflineStatus as="div" />}
    >
      ☰ <span className="top-word">{t('room:play.menu')}</span>
    </MenuButton>
  );
}
