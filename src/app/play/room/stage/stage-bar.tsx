import { useTranslation } from 'react-i18next';
import { getClusterSnapshot } from '#cluster-view';
import type { Game } from '../../../game/game.ts';
import { useThrottledWorld } from '../../../game/use-frame.ts';
import { ToggleButton } from '../../../shell/controls/button.tsx';
import { ToneIcon } from '../../../shell/tone.tsx';
import { SmallOffice } from '../../office/small-office.tsx';
import { PausedNotice, StudyControls, useIsKeptWaiting } from '../clock/stage-clock.tsx';
import { ScreenButtons } from '../screen-buttons.tsx';
import { listStatusItems } from './status-line.ts';
import type { Panes } from './use-panes.ts';

/** Switches between the racks and the server screens, and summarizes the cluster view while it is closed. */
export function StageBar(props: {
  readonly game: Game;
  readonly panes: Panes;
  readonly hasScreens: boolean;
}) {
  const { t } = useTranslation(['room', 'cluster-view']);
  const { game, panes } = props;
  const { dock, isListInline } = panes;
  const world = useThrottledWorld(game.session);
  const view = dock.placement === 'front' ? null : panes.view;
  const rackView = isListInline ? 'wiring' : 'room';
  const isKeptWaiting = useIsKeptWaiting(game);
  const hasStatus = dock.isAvailable && dock.placement === 'none' && !isKeptWaiting;
  const items = hasStatus ? listStatusItems(getClusterSnapshot(world, game.disclosure).model) : [];
  return (
    <div className="stage-bar">
      <nav className="stage-views" data-scroll-x="" aria-label={t('stage.label')}>
        {game.roles.technician && (
          <ToggleButton
            className="stage-rack"
            size="small"
            isSelected={view === rackView}
            onPress={() => panes.show(rackView)}
          >
            {t('cluster-view:layout.rack')}
          </ToggleButton>
        )}
        {props.hasScreens && game.roles.operator && (
          <ScreenButtons
            world={world}
            tools={game.session.level.tools}
            shown={view === 'kvm' ? panes.node : null}
            onOpen={panes.openScreen}
          />
        )}
      </nav>
      {isKeptWaiting && <PausedNotice game={game} />}
      {items.length > 0 && (
        <ul className="stage-status" aria-label={t('cluster-view:line.label')}>
          {items.map(({ tone, text }) => (
            <li key={text}>
              <ToneIcon tone={tone === 'idle' ? 'neutral' : tone} /> {text}
            </li>
          ))}
        </ul>
      )}
      <SmallOffice world={world} disclosure={game.disclosure} />
      {dock.placement !== 'none' && props.hasScreens && <StudyControls game={game} />}
      {dock.isAvailable && (
        <ToggleButton
          className="stage-cluster"
          size="small"
          isSelected={dock.placement !== 'none'}
          onPress={panes.toggleClusterView}
        >
          {t('cluster-view:title')}
        </ToggleButton>
      )}
    </div>
  );
}
