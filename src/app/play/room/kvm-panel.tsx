import { Suspense, use, useCallback, useEffect, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { World } from '#domain';
import { rows } from '#domain/selectors';
import { lazyView } from '#ui';
import type { Game } from '../../game/game.ts';
import { ActionButton, ToggleButton } from '../../shell/controls/button.tsx';
import { ErrorBoundary } from '../../shell/error-boundary.tsx';
import { OpenHandbookContext } from './handbook-provider.tsx';
import { loadConsoles } from './load-consoles.ts';
import { hasWorkstation, WORKSTATION_SCREEN } from './screens.ts';
import type { ClusterDock } from './use-cluster-dock.ts';
import { usePanelFocus } from './use-panel-focus.ts';
import './kvm-panel.css';

const ServerDesktop = lazyView(async () => (await loadConsoles()).KvmSwitch);

/** An overlay that shows one server screen at a time. Each desktop keeps its state while it is hidden. */
export function KvmPanel(props: {
  readonly game: Game;
  readonly world: World;
  readonly node: string | null;
  readonly dock: ClusterDock;
  readonly onNode: (node: string) => void;
  readonly onClose: () => void;
}) {
  const { t } = useTranslation(['app', 'room']);
  const { node, dock } = props;
  const isCovered = dock.placement === 'front';
  const shown = isCovered ? null : node;
  const { session } = props.game;
  const onFrontConsole = useReportedView(props.game, node);
  const onHelp = use(OpenHandbookContext);
  const [isLarge, setIsLarge] = useState(false);
  const [wasOpened, setWasOpened] = useState(node !== null);
  if (node !== null && !wasOpened) setWasOpened(true);
  const panel = useRef<HTMLElement>(null);
  usePanelFocus(panel, node !== null);
  useEffect(() => {
    // The covered screen might have had the focus.
    if (isCovered && document.activeElement?.matches('body, .kvm-body *')) panel.current?.focus();
  }, [isCovered]);
  if (!wasOpened) return null;
  const isWorkstation = node === WORKSTATION_SCREEN;
  return (
    <section
      ref={panel}
      className="kvm-panel"
      hidden={node === null}
      data-large={isLarge}
      data-window=""
      tabIndex={-1}
      aria-label={isWorkstation ? t('room:kvm.workstation') : t('room:kvm.label', { node: node ?? '' })}
    >
      <div className="kvm-switch">
        <ScreenSelector world={props.world} shown={shown} onSelect={props.onNode} />
        <div className="app-row">
          {dock.isAvailable && <DockButton dock={dock} />}
          <ActionButton className="kvm-size" size="small" kind="quiet" onPress={() => setIsLarge(!isLarge)}>
            {isLarge ? t('room:kvm.smaller') : t('room:kvm.larger')}
          </ActionButton>
          <ActionButton size="small" onPress={props.onClose}>
            {t('room:kvm.close')}
          </ActionButton>
        </div>
      </div>
      <div className="kvm-body" hidden={isCovered}>
        <ErrorBoundary name={t('room:kvm.view')}>
          <Suspense fallback={<p role="status">{t('shell.loading')}</p>}>
            <ServerDesktop
              session={session}
              node={shown}
              showsWorkstation={isWorkstation}
              tools={session.level.tools}
              onHelp={onHelp}
              onFrontConsole={onFrontConsole}
            />
          </Suspense>
        </ErrorBoundary>
      </div>
    </section>
  );
}

/** Keeps the game's `view` current. Returns the callback through which a server reports its front console. */
function useReportedView({ view }: Game, screen: string | null) {
  useEffect(() => {
    if (screen === WORKSTATION_SCREEN) view.set({ kind: 'workstation' });
    return () => view.set({ kind: 'room' });
  }, [view, screen]);
  return useCallback((node: string, tool: string | null) => view.set({ kind: 'server', node, tool }), [view]);
}

function ScreenSelector(props: {
  readonly world: World;
  readonly shown: string | null;
  readonly onSelect: (screen: string) => void;
}) {
  const { t } = useTranslation('room');
  const screens = [
    ...rows(props.world, 'node').map(({ name }) => name),
    ...(hasWorkstation(props.world) ? [WORKSTATION_SCREEN] : []),
  ];
  return (
    <ul className="kvm-servers" aria-label={t('kvm.choose')}>
      {screens.map((name) => (
        <li key={name}>
          <ToggleButton size="small" isSelected={name === props.shown} onPress={() => props.onSelect(name)}>
            {name === WORKSTATION_SCREEN ? t('kvm.workstation') : name}
          </ToggleButton>
        </li>
      ))}
    </ul>
  );
}

/** Takes the place of the server screens while the racks contain no server. */
export function NoServersPanel(props: {
  /** Opens the parts shelf. Undefined if the level has none. */
  readonly onParts: (() => void) | undefined;
  readonly onClose: () => void;
}) {
  const { t } = useTranslation('room');
  const panel = useRef<HTMLElement>(null);
  usePanelFocus(panel, true);
  return (
    <section ref={panel} className="kvm-panel kvm-empty" tabIndex={-1} aria-label={t('kvm.title')}>
      <p>{t('kvm.empty')}</p>
      <div className="app-row">
        {props.onParts !== undefined && (
          <ActionButton kind="primary" onPress={props.onParts}>
            {t('kvm.openShelf')}
          </ActionButton>
        )}
        <ActionButton onPress={props.onClose}>{t('kvm.close')}</ActionButton>
      </div>
    </section>
  );
}

function DockButton({ dock }: { readonly dock: ClusterDock }) {
  const { t } = useTranslation('cluster-view');
  return (
    <ToggleButton
      className="kvm-dock"
      size="small"
      isSelected={dock.placement !== 'none'}
      onPress={dock.toggle}
    >
      {t('layout.dock')}
    </ToggleButton>
  );
}
