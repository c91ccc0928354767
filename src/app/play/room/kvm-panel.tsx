import { type ReactNode, Suspense, use, useCallback, useEffect, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { getGenerationRules } from '#domain/selectors';
import { lazyView } from '#ui';
import type { Game } from '../../game/game.ts';
import { getToolStore, preferTool } from '../../game/help/tools.ts';
import { useStore } from '../../platform/store/external-store.ts';
import { ActionButton } from '../../shell/controls/button.tsx';
import { ErrorBoundary } from '../../shell/error-boundary.tsx';
import { focusShell } from './focus-shell.ts';
import { OpenHandbookContext } from './handbook-provider.tsx';
import { loadConsoles } from './load-consoles.ts';
import { WORKSTATION_SCREEN } from './screens.ts';
import { usePanelFocus } from './use-panel-focus.ts';
import './kvm-panel.css';

const ServerDesktop = lazyView(async () => (await loadConsoles()).KvmSwitch);

/** An overlay that shows one server screen at a time. Each desktop keeps its state while it is hidden. */
export function KvmPanel(props: {
  readonly game: Game;
  readonly node: string | null;
  /** Whether the cluster view is in front of the screen. */
  readonly isCovered?: boolean;
  /** The controls above the screen. */
  readonly children?: ReactNode;
}) {
  const { t } = useTranslation(['app', 'room']);
  const { node, isCovered = false } = props;
  const shown = isCovered ? null : node;
  const { session } = props.game;
  const onFrontConsole = useReportedView(props.game, node);
  const tools = useStore(getToolStore(props.game));
  const onHelp = use(OpenHandbookContext);
  const [wasOpened, setWasOpened] = useState(node !== null);
  if (node !== null && !wasOpened) setWasOpened(true);
  const panel = useRef<HTMLElement>(null);
  usePanelFocus(panel, node !== null);
  useEffect(() => {
    if (shown !== null) focusShell(session.frame().world);
  }, [session, shown]);
  useEffect(() => {
    // The covered screen might have had the focus.
    if (isCovered && document.activeElement?.matches('body, .kvm-panel, .kvm-panel *'))
      panel.current?.closest('main')?.focus();
  }, [isCovered]);
  if (!wasOpened) return null;
  const isWorkstation = node === WORKSTATION_SCREEN;
  return (
    <section
      ref={panel}
      className="kvm-panel"
      hidden={shown === null}
      data-window=""
      tabIndex={-1}
      aria-label={isWorkstation ? t('room:kvm.workstation') : t('room:kvm.label', { node: node ?? '' })}
    >
      {props.children}
      <div className="kvm-body">
        <ErrorBoundary name={t('room:kvm.view')}>
          <Suspense fallback={<p role="status">{t('shell.loading')}</p>}>
            <ServerDesktop
              session={session}
              node={shown}
              showsWorkstation={isWorkstation}
              tools={tools}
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
function useReportedView(game: Game, screen: string | null) {
  const { view, session } = game;
  useEffect(() => {
    if (screen !== null && getGenerationRules(session.frame().world).isServerCore)
      preferTool(game, screen === WORKSTATION_SCREEN ? 'failover-cluster-manager' : 'powershell');
  }, [game, session, screen]);
  useEffect(() => {
    if (screen === WORKSTATION_SCREEN) view.set({ kind: 'workstation' });
    return () => view.set({ kind: 'room' });
  }, [view, screen]);
  return useCallback((node: string, tool: string | null) => view.set({ kind: 'server', node, tool }), [view]);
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
