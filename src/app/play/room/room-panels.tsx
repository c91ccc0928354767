import { type ReactNode, Suspense, use, useEffect } from 'react';
import { useTranslation } from 'react-i18next';
import type { PortId, World } from '#domain';
import { rows } from '#domain/selectors';
import { getLevelActivity, type Session } from '#session';
import { useNarrowScreen } from '#ui';
import type { Game } from '../../game/game.ts';
import { getSelectionStore } from '../../game/selection.ts';
import { useThrottledWorld } from '../../game/use-frame.ts';
import { useStore } from '../../platform/store/external-store.ts';
import { ConfirmDialog } from '../../shell/controls/dialog.tsx';
import { ErrorBoundary } from '../../shell/error-boundary.tsx';
import type { ExtraCall } from '../challenge-views.ts';
import { InspectorPanel } from '../inspector/lazy-inspector.tsx';
import { getCartDialogStore } from '../rack-room/cart-store.ts';
import type { PlayScreenPaneId } from '../rack-room/view.ts';
import { AddressPlanPanel } from './address-plan/plan-panel.tsx';
import { CallMenu } from './call-menu.tsx';
import { ClientAccessPanel } from './client-access-panel.tsx';
import { isCompactScreen } from './compact-screen.ts';
import { VisiblePanelsContext } from './gradual/visible-panels.ts';
import { OpenHandbookContext } from './handbook-provider.tsx';
import { GeneralHints } from './help/lazy-hints.tsx';
import { EvidencePanel } from './incident/evidence-list.tsx';
import { SuspectButton } from './incident/suspect-button.tsx';
import { RunningJobsPanel } from './jobs.tsx';
import { KvmPanel, NoServersPanel } from './kvm-panel.tsx';
import {
  BriefingDialog,
  DeviceSettingsButton,
  HelpDialog,
  OrderPartDialog,
  PartsShelfDialog,
  SparesCartDialog,
  WiringPanel,
} from './lazy-dialogs.ts';
import { MilestoneCard } from './milestones/milestone-card.tsx';
import { getSidebarTab } from './mobile-tab-bar.tsx';
import { ObjectivesPanel } from './objectives.tsx';
import { PagerPanel } from './pager.tsx';
import { type ScreenId, WORKSTATION_SCREEN } from './screens.ts';
import { useSlowdownNotice, useWrapUpNotice } from './use-run-notices.ts';
import { WiringSummary } from './wiring-summary.tsx';
import './sidebar.css';

export { ClusterDiagram } from '../cluster-view/cluster-diagram.tsx';
export { Setbacks } from './help/setbacks.tsx';
export { CurrentObjectiveBar } from './objectives/current-objective-bar.tsx';
export { UnreadCount } from './unread-count.tsx';

export type OpenDialog = 'none' | 'parts' | 'help' | 'briefing' | 'restart';

interface DialogsProps {
  readonly open: OpenDialog;
  readonly game: Game;
  readonly onClose: () => void;
  readonly onRestart: () => void;
  readonly restartWarning: string | undefined;
  readonly briefingNote?: ReactNode;
}

/** Renders the open modal dialog, if any. */
export function Dialogs(props: DialogsProps) {
  return (
    <OnDemand key={props.open}>
      <Dialog {...props} />
    </OnDemand>
  );
}

/** Waits for its content to load. If the download fails, the rest of the room keeps working. */
function OnDemand({ children }: { readonly children: ReactNode }) {
  const { t } = useTranslation('room');
  return (
    <ErrorBoundary name={t('play.dialog')}>
      <Suspense>{children}</Suspense>
    </ErrorBoundary>
  );
}

function Dialog(props: DialogsProps) {
  const { t } = useTranslation('room');
  const { open, onClose } = props;
  if (open === 'parts') return <Parts session={props.game.session} onClose={onClose} />;
  if (open === 'help') return <HelpDialog level={props.game.session.level} onClose={onClose} />;
  if (open === 'briefing')
    return <BriefingDialog game={props.game} note={props.briefingNote} onClose={onClose} />;
  if (open === 'none') return null;
  const isSandbox = props.game.can.faults;
  return (
    <ConfirmDialog
      title={t(isSandbox ? 'play.restartSandboxTitle' : 'play.restartTitle')}
      body={props.restartWarning ?? t(isSandbox ? 'play.restartSandboxBody' : 'play.restartBody')}
      confirm={t('play.restartConfirm')}
      onCancel={onClose}
      onConfirm={props.onRestart}
    />
  );
}

function Parts({ session, onClose }: { readonly session: Session; readonly onClose: () => void }) {
  return <PartsShelfDialog session={session} world={useThrottledWorld(session)} onClose={onClose} />;
}

function CartDialog({ session, world }: { readonly session: Session; readonly world: World }) {
  const store = getCartDialogStore(session);
  const open = useStore(store);
  useEffect(() => () => store.set(null), [store]);
  if (open === null) return null;
  const Content = open === 'order' ? OrderPartDialog : SparesCartDialog;
  return (
    <OnDemand>
      <Content session={session} world={world} onClose={() => store.set(null)} />
    </OnDemand>
  );
}

function GameInspector({
  game,
  onScreen,
}: {
  readonly game: Game;
  readonly onScreen: (node: string) => void;
}) {
  const onHandbook = use(OpenHandbookContext);
  const { hasDiagnosis, isLongRun } = getLevelActivity(game.session.level);
  const asksForCause = (hasDiagnosis || isLongRun) && game.can.controls && game.roles.lead;
  return (
    <InspectorPanel
      session={game.session}
      disclosure={game.disclosure}
      onOpenScreen={game.roles.operator ? onScreen : undefined}
      onHandbook={onHandbook}
      canRepair={game.roles.technician}
      renderDiagnosis={
        asksForCause ? (selection) => <SuspectButton game={game} selection={selection} /> : undefined
      }
      renderSettings={(id) =>
        game.roles.technician && <DeviceSettingsButton session={game.session} id={id} />
      }
    />
  );
}

/** Renders the wiring list, server screen, milestone card and, without a sidebar, the inspector over the room. */
export function Overlays(props: {
  readonly game: Game;
  readonly view: PlayScreenPaneId;
  readonly node: ScreenId | null;
  /** Whether the cluster view is in front of the server screen. */
  readonly isCovered: boolean;
  readonly onScreen: (node: string) => void;
  readonly onShowPort: ((port: PortId) => void) | undefined;
  readonly onParts: () => void;
  readonly onClose: () => void;
}) {
  const { session } = props.game;
  const world = useThrottledWorld(session);
  const isNarrow = useNarrowScreen();
  const hasSidebar = use(VisiblePanelsContext).objectives && !isNarrow;
  // The selected server might have been returned to the parts shelf.
  const servers = rows(world, 'node');
  const server = servers.find(({ id }) => id === props.node) ?? servers[0];
  const screen = props.node === WORKSTATION_SCREEN ? props.node : (server?.name ?? null);
  return (
    <>
      {!hasSidebar && props.view === 'room' && (
        <div className="inspector-sheet">
          <GameInspector game={props.game} onScreen={props.onScreen} />
        </div>
      )}
      {props.view === 'wiring' && (
        <OnDemand>
          <WiringPanel
            session={session}
            world={world}
            showsInternals={props.game.disclosure.internals}
            onOpenScreen={props.game.roles.operator ? props.onScreen : undefined}
            onShowPort={props.onShowPort}
            onInspectPart={({ name }) => {
              getSelectionStore(session).set({ kind: 'part', id: name });
              // On a small screen, the list takes the inspector's place.
              if (!hasSidebar || isCompactScreen()) props.onClose();
            }}
            onParts={props.onParts}
            onClose={props.onClose}
          />
        </OnDemand>
      )}
      <CartDialog session={session} world={world} />
      <KvmPanel game={props.game} node={props.view === 'kvm' ? screen : null} isCovered={props.isCovered} />
      {props.view === 'kvm' && screen === null && (
        <NoServersPanel
          onParts={world.shelf === undefined ? undefined : props.onParts}
          onClose={props.onClose}
        />
      )}
      {props.game.can.debrief && <MilestoneCard session={session} />}
    </>
  );
}

export function Sidebar(props: {
  readonly game: Game;
  readonly onScreen: (node: string) => void;
  readonly extraCall: ExtraCall | undefined;
  readonly aside: ReactNode;
  readonly afterInspector: ReactNode;
}) {
  const { t } = useTranslation('room');
  const { game } = props;
  useSlowdownNotice(game);
  useWrapUpNotice(game);
  const world = useThrottledWorld(game.session);
  const isNarrow = useNarrowScreen();
  const visible = use(VisiblePanelsContext);
  const hasSelection = useStore(getSelectionStore(game.session)) !== null;
  const { operator, technician, lead } = game.roles;
  const service = visible.all && <CallMenu game={game} world={world} extra={props.extraCall} />;
  return (
    <aside className="side" aria-label={t(getSidebarTab(game, visible).key)}>
      <ErrorBoundary name={t('pager.title')}>
        {visible.outage && lead && (
          <PagerPanel game={game} world={world} isCompact={hasSelection}>
            {service}
          </PagerPanel>
        )}
        {!lead && service && <div className="side-service app-row">{service}</div>}
        {visible.all && <RunningJobsPanel game={game} world={world} />}
        {/* biome-ignore lint/a11y/noNoninteractiveTabindex: scrollable regions must be keyboard focusable */}
        <div className="side-rest" tabIndex={0}>
          {game.can.hints && <GeneralHints game={game} />}
          {props.aside}
          {!isNarrow && <GameInspector game={game} onScreen={props.onScreen} />}
          {props.afterInspector}
          {game.can.objectives && <ObjectivesPanel game={game} />}
          {(operator || lead) && <EvidencePanel game={game} world={world} />}
          {visible.all && lead && <ClientAccessPanel world={world} />}
          {visible.all && technician && (
            <WiringSummary world={world} showsInternals={game.disclosure.internals} />
          )}
        </div>
        {visible.all && <AddressPlanPanel level={game.session.level} />}
      </ErrorBoundary>
    </aside>
  );
}
