import { type ReactNode, use } from 'react';
import { useTranslation } from 'react-i18next';
import type { Game } from '../../game/game.ts';
import { PlainButton } from '../../shell/controls/button.tsx';
import type { PlayScreenPaneId } from '../rack-room/view.ts';
import { type VisiblePanels, VisiblePanelsContext } from './gradual/visible-panels.ts';
import { hasView } from './stage/role-views.ts';

const views = [
  { id: 'room', key: 'play.viewRoom', sign: '▤' },
  { id: 'wiring', key: 'play.viewWiring', sign: '⌁' },
  { id: 'kvm', key: 'play.viewKvm', sign: '▣' },
] as const;

/** Returns the tab that opens the sidebar. In the sandbox, the sidebar's main purpose is to inject faults. */
export function getSidebarTab({ can, roles }: Game, { outage: hasPager }: VisiblePanels) {
  if (!roles.lead) return { id: 'pager', key: 'play.viewTeam', sign: '☎' } as const;
  if (!hasPager) return { id: 'pager', key: 'objectives.title', sign: '✓' } as const;
  return can.faults
    ? ({ id: 'pager', key: 'play.viewFaults', sign: '△' } as const)
    : ({ id: 'pager', key: 'play.viewPager', sign: '☎' } as const);
}

/** The bottom navigation bar on narrow screens. */
export function MobileTabBar({
  game,
  view,
  onView,
  unread,
}: {
  readonly game: Game;
  readonly view: PlayScreenPaneId;
  readonly onView: (view: PlayScreenPaneId) => void;
  /** The unread count, which appears on the sidebar's tab if that contains the pager. */
  readonly unread: ReactNode;
}) {
  const { t } = useTranslation(['room', 'cluster-view']);
  const visible = use(VisiblePanelsContext);
  const tabs = [
    ...views.filter(({ id }) => hasView(game, id) && (visible.all || id !== 'kvm')),
    getSidebarTab(game, visible),
  ];
  return (
    <nav className="tabs" aria-label={t('play.views')}>
      {tabs.map((tab) => (
        <PlainButton
          key={tab.id}
          className="tab"
          aria-current={view === tab.id ? 'true' : undefined}
          onPress={() => onView(tab.id)}
        >
          <span aria-hidden="true">{tab.sign}</span>
          {t(tab.id === 'room' && !game.roles.technician ? 'cluster-view:title' : tab.key)}
          {tab.id === 'pager' && game.roles.lead && visible.outage && unread}
        </PlainButton>
      ))}
    </nav>
  );
}
