import { useSyncExternalStore } from 'react';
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
import { reportProblem } from '../../shell/problem/problem-store.ts';
import { showNotice } from '../messages/notices.ts';
import { hasGradualPanels } from './gradual/visible-panels.ts';

const COURSE = { screen: 'course', unknown: null } as const;

function subscribeToFullScreen(listener: () => void): () => void {
  document.addEventListener('fullscreenchange', listener);
  return () => document.removeEventListener('fullscreenchange', listener);
}

/** The in-game menu, with navigation links and actions such as export and restart. */
export function GameMenu({ game, onRestart }: { readonly game: Game; readonly onRestart: () => void }) {
  const { t } = useTranslation(['app', 'room']);
  const { storage } = useServices();
  const [{ showsAllPanels }, change] = useSettings();
  const isWithheld = useSessionValue(game.session, (world) => isSealed(game, world));
  const { can } = game;
  const isFullScreen = useSyncExternalStore(subscribeToFullScreen, () => document.fullscreenElement !== null);
  const screenAction = isFullScreen ? 'exit' : 'enter';
  const toggleFullScreen = () =>
    void (isFullScreen ? document.exitFullscreen() : document.documentElement.requestFullscreen()).catch(() =>
      showNotice('warning', t(`room:play.fullScreen.${screenAction}Failed`)),
    );
  const actions: readonly (MenuAction | false)[] = [
    hasGradualPanels(game) && {
      label: t(showsAllPanels ? 'room:gradual.showFewer' : 'room:gradual.showAll'),
      onAction: () => change({ showsAllPanels: !showsAllPanels }),
    },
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
    document.fullscreenEnabled && {
      label: t(`room:play.fullScreen.${screenAction}`),
      onAction: toggleFullScreen,
    },
    { label: t('report.title'), onAction: () => reportProblem() },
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
