import { type KeyboardEvent, type ReactNode, useCallback, useEffect, useRef, useState } from 'react';
import { AriaLocaleProvider } from '../aria-locale-provider.tsx';
import { classNames } from '../class-names.ts';
import type { MenuEntry } from '../menu/menu-model.ts';
import { useTranslator } from '../use-text.ts';
import { DesktopElementContext } from './desktop-element-context.ts';
import { Taskbar } from './taskbar.tsx';
import type { WindowHelp } from './title-bar.tsx';
import type { WindowManager } from './use-window-manager.ts';
import { Window } from './window.tsx';
import { COMPACT_WIDTH_PX } from './window-reducer.ts';

/** Describes the window to render when the window manager opens this ID. */
export interface WindowDefinition {
  readonly id: string;
  readonly title: string;
  readonly icon?: ReactNode;
  readonly content: ReactNode;
  readonly help?: WindowHelp | undefined;
  /** Defaults to true. */
  readonly isResizable?: boolean;
  /** Called before the window closes. Return false to keep it open, for example to ask for confirmation. */
  readonly canClose?: () => boolean;
}

/** A desktop shortcut, opened by double-clicking or pressing Enter. */
export interface DesktopIcon {
  readonly id: string;
  readonly label: string;
  readonly icon: ReactNode;
  readonly onOpen: () => void;
}

export interface DesktopProps {
  readonly manager: WindowManager;
  /** The computer name, such as `NODE1`. */
  readonly label: string;
  readonly windows: readonly WindowDefinition[];
  readonly startMenu: readonly MenuEntry[];
  readonly icons?: readonly DesktopIcon[];
  /** Shown at the right end of the taskbar. */
  readonly clock?: ReactNode;
  /** Windows Classic by default. */
  readonly look?: 'modern';
}

/**
 * A simulated computer's desktop, with icons, windows and a taskbar. F6 and Shift+F6 cycle through windows.
 */
export function Desktop(props: DesktopProps): ReactNode {
  const { manager } = props;
  const { state, actions } = manager;
  const t = useTranslator();
  const layer = useRef<HTMLDivElement>(null);
  const [area, setArea] = useState<HTMLElement | null>(null);
  const isCompact = useMeasuredBounds(layer, actions.setBounds);
  const [titles, setTitles] = useState<Readonly<Record<string, string | null>>>({});
  const onTitle = useCallback((id: string, title: string | null) => {
    setTitles((before) => (before[id] === title ? before : { ...before, [id]: title }));
  }, []);
  const byId = new Map(props.windows.map((definition) => [definition.id, definition]));
  const onClose = (id: string) => {
    if (byId.get(id)?.canClose?.() === false) return;
    // If no other window can receive focus, focus the taskbar so that tabbing does not restart at the top of
    // the page.
    if (state.stack.every((other) => other.id === id || other.mode === 'minimised'))
      area?.querySelector<HTMLElement>('.c-taskbar button')?.focus({ preventScroll: true });
    actions.close(id);
  };
  const buttons = state.opened.flatMap((id) => {
    const definition = byId.get(id);
    const entry = state.stack.find((other) => other.id === id);
    if (definition === undefined || entry === undefined) return [];
    return [
      { id, title: titles[id] ?? definition.title, icon: definition.icon, isActive: state.activeId === id },
    ];
  });
  return (
    <AriaLocaleProvider>
      <section
        ref={setArea}
        className={classNames('classic c-desktop', props.look && 'c-modern')}
        aria-label={props.label}
        onKeyDown={(event) => cycleOnF6(event, actions)}
      >
        <DesktopElementContext value={area}>
          <div
            ref={layer}
            className="c-desktop-layer"
            onPointerDown={(event) => event.target === event.currentTarget && actions.deactivate()}
          >
            <DesktopIcons icons={props.icons ?? []} label={t('ui:desktop.icons')} />
            {state.opened.map((id) => {
              const definition = byId.get(id);
              const zIndex = state.stack.findIndex((other) => other.id === id);
              const entry = state.stack[zIndex];
              if (definition === undefined || entry === undefined) return null;
              return (
                <Window
                  key={id}
                  window={entry}
                  title={titles[id] ?? definition.title}
                  icon={definition.icon}
                  help={definition.help}
                  isActive={state.activeId === id}
                  isCompact={isCompact}
                  isResizable={definition.isResizable !== false}
                  zIndex={zIndex + 1}
                  actions={actions}
                  onClose={onClose}
                  onTitle={onTitle}
                >
                  {definition.content}
                </Window>
              );
            })}
          </div>
          <Taskbar
            machineName={props.label}
            startMenu={props.startMenu}
            windows={buttons}
            actions={actions}
            clock={props.clock}
          />
        </DesktopElementContext>
      </section>
    </AriaLocaleProvider>
  );
}

function cycleOnF6(event: KeyboardEvent, actions: WindowManager['actions']): void {
  if (event.key !== 'F6') return;
  event.preventDefault();
  actions.cycle(event.shiftKey ? -1 : 1);
}

function DesktopIcons({ icons, label }: { icons: readonly DesktopIcon[]; label: string }): ReactNode {
  if (icons.length === 0) return null;
  return (
    <ul className="c-desktop-icons" aria-label={label}>
      {icons.map((icon) => (
        <li key={icon.id}>
          <button
            type="button"
            className="c-desktop-icon"
            onDoubleClick={icon.onOpen}
            onClick={(event) => {
              // Keyboard and touch users cannot double-click, so a single click opens the icon.
              const { detail } = event;
              const { pointerType } = event.nativeEvent as globalThis.PointerEvent;
              if (detail === 0 || pointerType === 'touch') icon.onOpen();
            }}
          >
            <span className="c-desktop-icon-picture">{icon.icon}</span>
            <span className="c-desktop-icon-label">{icon.label}</span>
          </button>
        </li>
      ))}
    </ul>
  );
}

function useMeasuredBounds(
  layer: React.RefObject<HTMLDivElement | null>,
  setBounds: (width: number, height: number) => void,
): boolean {
  const [isCompact, setCompact] = useState(false);
  useEffect(() => {
    const element = layer.current;
    if (element === null) return;
    const measure = () => {
      const { clientWidth, clientHeight } = element;
      // A hidden desktop has no size.
      if (clientWidth === 0) return;
      setBounds(clientWidth, clientHeight);
      setCompact(clientWidth < COMPACT_WIDTH_PX);
    };
    measure();
    const observer = new ResizeObserver(measure);
    observer.observe(element);
    return () => observer.disconnect();
  }, [layer, setBounds]);
  return isCompact;
}
