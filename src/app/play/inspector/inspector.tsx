import { type ReactNode, useEffect, useId, useRef } from 'react';
import { useTranslation } from 'react-i18next';
import { type Disclosure, findConnectableNode, type Selection } from '#cluster-view';
import type { DeviceId, World } from '#domain';
import type { Session } from '#session';
import { getSelectionStore } from '../../game/selection.ts';
import { useWorld } from '../../game/use-frame.ts';
import { isPageAbout } from '../../handbook/page-generation.ts';
import type { PageId } from '../../handbook/pages.ts';
import { ActionButton } from '../../shell/controls/button.tsx';
import { GlossaryText } from '../../shell/glossary/glossary-text.tsx';
import { ToneIcon } from '../../shell/tone.tsx';
import { ChartSection } from './chart-section.tsx';
import { FactList } from './fact-list.tsx';
import { findConsoleServer, inspect } from './inspect.ts';
import { type ConsoleLink, describeStatus, type Inspection } from './inspection.ts';
import { RepairButton } from './repair-button.tsx';
import './inspector.css';
import './statechart.css';

export interface InspectorPanelProps {
  readonly session: Session;
  readonly disclosure: Disclosure;
  /** Shows the screen of the server with this name. If omitted, the inspector does not link to consoles. */
  readonly onOpenScreen?: ((node: string) => void) | undefined;
  /** Opens a handbook page. If omitted, the inspector does not link to the handbook. */
  readonly onHandbook?: ((page: PageId) => void) | undefined;
  /** Explains what the object is for. By default, this requires the handbook, which exams do not offer. */
  readonly showsPurpose?: boolean;
  /** Offers to remove or install the selected part. */
  readonly canRepair?: boolean;
  /** Returns the control that names the selected object as the cause. */
  readonly renderDiagnosis?: ((selection: Selection) => ReactNode) | undefined;
  /** Returns the control that opens the selected device's settings. */
  readonly renderSettings?: (device: DeviceId) => ReactNode;
}

/** Shows the purpose, the statechart and the properties of the selected object. */
export function Inspector(props: InspectorPanelProps & { readonly selection: Selection }) {
  const { t } = useTranslation('inspector');
  const { session, disclosure, selection, showsPurpose = props.onHandbook !== undefined } = props;
  const world = useWorld(session);
  const inspection = inspect(world, selection, disclosure);
  const titleId = useId();
  const panel = useRef<HTMLElement>(null);
  useEffect(() => {
    if (panel.current !== null) reveal(panel.current);
  }, []);
  const close = () => {
    getSelectionStore(session).set(null);
    requestAnimationFrame(() => restoreFocus(selection));
  };
  return (
    <section ref={panel} className="inspector" aria-labelledby={titleId}>
      <div className="inspector-head">
        <h2 className="app-eyebrow" id={titleId}>
          {t('title')}
        </h2>
        <ActionButton size="small" kind="quiet" aria-label={t('close')} onPress={close}>
          <span aria-hidden="true">×</span>
        </ActionButton>
      </div>
      {inspection === null ? (
        <p className="inspector-note">{t('missing')}</p>
      ) : (
        <>
          <Summary inspection={inspection} kind={selection.kind} />
          {props.canRepair && <RepairButton session={session} world={world} selection={selection} />}
          {selection.kind === 'device' && props.renderSettings?.(selection.id)}
          {props.renderDiagnosis?.(selection)}
          {selection.kind === 'part' && <FactList facts={inspection.facts} />}
          {showsPurpose && (
            <p className="inspector-purpose">
              <GlossaryText text={inspection.purpose} />
            </p>
          )}
          <ChartSection
            session={session}
            world={world}
            inspection={inspection}
            showsInternals={disclosure.internals}
          />
          {selection.kind !== 'part' && <FactList facts={inspection.facts} />}
          {disclosure.clusterStates &&
            inspection.console?.id === 'cluster-administrator' &&
            findConnectableNode(world) === undefined && <p className="inspector-note">{t('unreachable')}</p>}
          {!disclosure.internals && <p className="inspector-note">{t('restricted')}</p>}
          <Links {...props} world={world} inspection={inspection} />
        </>
      )}
    </section>
  );
}

/**
 * Scrolls as much of the inspector into view as possible. Controls beside it that act on the selection stay in
 * view if there is also space for the object's name and status, or if they have the focus.
 */
function reveal(panel: HTMLElement): void {
  const controls = panel.parentElement?.querySelector('[data-acts-on-selection]');
  const summary = controls?.matches(':focus-within') ? null : panel.querySelector('.inspector-summary');
  // Each element takes priority over the ones before it.
  for (const element of [panel, panel.firstElementChild, controls, summary])
    element?.scrollIntoView({ block: 'nearest' });
}

/** Moves focus to the object that was selected or, if it is no longer displayed, to the main content. */
function restoreFocus({ kind, id }: Selection): void {
  const object = document.querySelector<HTMLElement>(`[data-selection="${CSS.escape(`${kind}:${id}`)}"]`);
  object?.focus();
  if (document.activeElement !== object) document.getElementById('main')?.focus();
}

function Summary({
  inspection,
  kind,
}: {
  readonly inspection: Inspection;
  readonly kind: Selection['kind'];
}) {
  const { t } = useTranslation('inspector');
  const status = inspection.status === null ? null : describeStatus(inspection.status);
  return (
    <div className="inspector-summary">
      <h3>{inspection.name}</h3>
      <p>
        <span className="inspector-note">{inspection.typeName ?? t(`kind.${kind}`)}</span>
        {status !== null && (
          <span className="inspector-status">
            <ToneIcon tone={status.tone} /> {status.value}
          </span>
        )}
      </p>
    </div>
  );
}

function Links(props: InspectorPanelProps & { readonly world: World; readonly inspection: Inspection }) {
  const { t } = useTranslation('inspector');
  const { session, onOpenScreen, onHandbook, inspection } = props;
  const link = inspection.console;
  const server =
    link !== null && session.level.tools.includes(link.id)
      ? findConsoleServer(props.world, link.id)
      : undefined;
  const open = (target: ConsoleLink, node: string) => {
    onOpenScreen?.(node);
    // If the download fails, the server screen reports it and offers a retry.
    import('#consoles').then(
      ({ requestConsole }) => requestConsole(session, node, target),
      () => {},
    );
  };
  return (
    <>
      {link !== null && server !== undefined && onOpenScreen !== undefined && (
        <ActionButton size="small" onPress={() => open(link, server.name)}>
          {t(`open.${link.id}`)}
        </ActionButton>
      )}
      {onHandbook !== undefined && isPageAbout(props.world, inspection.page) && (
        <ActionButton size="small" onPress={() => onHandbook(inspection.page)}>
          {t('open.handbook')}
        </ActionButton>
      )}
    </>
  );
}
