import { type CSSProperties, type ReactNode, use } from 'react';
import { useTranslation } from 'react-i18next';
import type { Game } from '../../../game/game.ts';
import { useCompiledLevelTitle } from '../../../game/level-text.ts';
import { useSettings } from '../../../platform/services.ts';
import { shareRanges } from '../../../platform/store/settings.ts';
import { ErrorBoundary } from '../../../shell/error-boundary.tsx';
import { RoomPane } from '../../rack-room/room-pane.tsx';
import { useIsKeptWaiting } from '../clock/stage-clock.tsx';
import { VisiblePanelsContext } from '../gradual/visible-panels.ts';
import { StageBar } from './stage-bar.tsx';
import { StageDivider } from './stage-divider.tsx';
import type { Panes } from './use-panes.ts';
import './stage.css';

const layoutsByPlacement = { none: 'rack', beside: 'both', front: 'cluster' } as const;

interface RoomStageProps {
  readonly game: Game;
  readonly panes: Panes;
  /** Stands in for the cluster view while a level hides panels. */
  readonly diagram: ReactNode;
  /** Replaces the room for an incident lead. */
  readonly withoutRacks: ReactNode;
  readonly onParts: () => void;
  /** The panels that cover the room. */
  readonly children: ReactNode;
}

/** The main area of the play page: the racks or a server screen, and the cluster view if it is open. */
export function RoomStage({ game, panes, diagram, withoutRacks, onParts, children }: RoomStageProps) {
  const { t } = useTranslation('room');
  const panels = use(VisiblePanelsContext);
  const [settings, change] = useSettings();
  const { title } = useCompiledLevelTitle(game.session.level);
  const { operator, technician } = game.roles;
  const { isAvailable } = panes.dock;
  const placement = operator || technician ? panes.dock.placement : 'front';
  const isKeptWaiting = useIsKeptWaiting(game);
  const hasBar = operator ? panels.all || isKeptWaiting : technician && isAvailable;
  const share = panes.view === 'kvm' ? 'screenShare' : 'rackShare';
  const width = placement === 'beside' ? settings[share] : 100;
  return (
    <main
      ref={panes.stage}
      className="play-room"
      data-dock={placement}
      data-inline-list={panes.isListInline}
      id="main"
      tabIndex={-1}
      aria-label={t('play.room')}
    >
      <h1 className="u-hidden">{t('play.heading', { level: title })}</h1>
      {hasBar && <StageBar game={game} panes={panes} hasScreens={panels.all} />}
      <div className="stage" style={{ '--stage-width': `${width}%` } as CSSProperties}>
        <ErrorBoundary name={t('play.room')}>
          {technician ? (
            <RoomPane
              session={game.session}
              disclosure={game.disclosure}
              aside={game.can.clusterView && !panels.all ? diagram : undefined}
              layout={layoutsByPlacement[placement]}
              onOpenScreen={panes.openScreen}
              onReady={panes.onReady}
              onUnavailable={panes.onUnavailable}
              onParts={onParts}
              onWiring={() => panes.show('wiring')}
            />
          ) : (
            placement !== 'none' && withoutRacks
          )}
        </ErrorBoundary>
        {children}
        {placement === 'beside' && (
          <StageDivider
            value={width}
            range={shareRanges[share]}
            onChange={(value) => change({ [share]: value })}
          />
        )}
      </div>
    </main>
  );
}
