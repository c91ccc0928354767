import { useTranslation } from 'react-i18next';
import type { Game } from '../game/game.ts';
import type { PlayScreenPaneId } from '../rack-room/view.ts';

const views = [
  { id: 'room', key: 'viewRoom', sign: '▤' },
  { id: 'wiring', key: 'viewWiring', sign: '⌁' },
  { id: 'kvm', key: 'viewKvm', sign: '▣' },
] as const;

/** Returns the tab that opens the sidebar. In the sandbox, the sidebar's main purpose is to inject faults. */
export function getSidebarTab({ home }: Game) {
  return home?.screen === 'sandbox'
    ? ({ id: 'pager', key: 'viewFaults', sign: '△' } as const)
    : ({ id: 'pager', key: 'viewPager', sign: '☎' } as const);
}

/** The bottom navigation bar on narrow screens. */
export function MobileTabBar({
  game,
  view,
  onView,
}: {
  readonly game: Game;
  readonly view: PlayScreenPaneId;
  readonly onView: (view: PlayScreenPaneId) => void;
}) {
  const { t } = useTranslation('room');
  return (
    <nav className="tabs" aria-label={t('play.views')}>
      {[...views, getSidebarTab(game)].map((tab) => (
        <button
          key={tab.id}
          type="button"
          className="tab"
          aria-current={view === tab.id ? 'true' : undefined}
          onClick={() => onView(tab.id)}
        >
          <span aria-hidden="true">{tab.sign}</span>
          {t(`play.${tab.key}`)}
        </button>
      ))}
    </nav>
  );
}
