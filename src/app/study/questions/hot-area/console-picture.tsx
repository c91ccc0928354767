import { Suspense, useEffect, useRef, useState } from 'react';
import { UNSAFE_PortalProvider } from 'react-aria';
import { useTranslation } from 'react-i18next';
import type { ExamQuestion, HotAreaScreenSpec } from '#exam';
import type { ConsoleId } from '#levels';
import type { Session } from '#session';
import { lazyView } from '#ui';
import { loadConsoles } from '../../../play/room/load-consoles.ts';
import { useResolvedValue } from '../../../shell/use-resolved-value.ts';
import { createPictureSession } from '../picture-session.ts';
import {
  findControl,
  navigateConsole,
  type PixelBounds,
  waitForControl,
  waitForRemoval,
} from './console-driver.ts';
import './hot-area.css';

const ServerDesktop = lazyView(async () => (await loadConsoles()).KvmSwitch);

/** The bounds of the control that represents an answer option. */
export interface Hotspot extends PixelBounds {
  readonly id: string;
}

interface PictureProps {
  readonly screen: HotAreaScreenSpec;
  /** The answer options whose controls are measured. An exhibit has none. */
  readonly options?: ExamQuestion['options'];
  /** If omitted, the picture fills its frame. */
  readonly widthPx?: number;
  readonly onDrawn?: (spots: readonly Hotspot[]) => void;
}

/** Renders a noninteractive console in a question's state. To draw a different one, change the `key`. */
export function ConsolePicture({ screen, options = [], widthPx, onDrawn }: PictureProps) {
  const { t } = useTranslation('practice');
  const [isDrawn, setDrawn] = useState(false);
  const session = useResolvedValue(() => createConsoleSession(screen), screen.console);
  const root = useRef<HTMLDivElement>(null);
  const menus = useRef<HTMLDivElement>(null);
  const [problem, setProblem] = useState<Error | null>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: callers change the key to redraw
  useEffect(() => {
    if (session === null || root.current === null || menus.current === null) return;
    let isActive = true;
    // React Aria closes a menu when the page scrolls.
    const holdScroll = (event: Event) => event.stopImmediatePropagation();
    const release = () => window.removeEventListener('scroll', holdScroll, true);
    window.addEventListener('scroll', holdScroll, true);
    prepareHotspots(root.current, menus.current, options, screen)
      .then((spots) => {
        if (!isActive) return;
        onDrawn?.(spots);
        setDrawn(true);
      })
      .catch((error: unknown) => isActive && setProblem(error as Error))
      .finally(release);
    return () => {
      isActive = false;
      release();
      onDrawn?.([]);
    };
  }, [session]);
  if (problem !== null) throw problem;
  return (
    <>
      <div
        ref={root}
        className="hot-picture"
        style={{ width: widthPx }}
        aria-hidden="true"
        inert
        data-drawn={isDrawn}
      >
        {session !== null && (
          <Suspense>
            {/* Inside the inert picture, a menu cannot take the focus. */}
            <UNSAFE_PortalProvider getContainer={() => root.current}>
              <ServerDesktop session={session} node={screen.node} tools={toolsOf(session)} />
            </UNSAFE_PortalProvider>
          </Suspense>
        )}
      </div>
      <div ref={menus} className="hot-menus" aria-hidden="true" inert />
      {!isDrawn && <p role="status">{t('screen.loading')}</p>}
    </>
  );
}

/** Creates a session in a question's state, with the console open on the server's desktop. */
async function createConsoleSession(screen: HotAreaScreenSpec): Promise<Session> {
  const { setInitialConsole } = await loadConsoles();
  const session = createPictureSession(screen);
  setInitialConsole(session, screen.node, screen.console as ConsoleId);
  return session;
}

const toolsOf = ({ level }: Session) => level.tools;

/**
 * Opens the required dialogs and menus, and measures each option's control. Menus are replaced with static
 * copies, because real ones would close on the next click.
 */
async function prepareHotspots(
  root: HTMLElement,
  menus: HTMLElement,
  options: ExamQuestion['options'],
  { open }: HotAreaScreenSpec,
): Promise<readonly Hotspot[]> {
  await navigateConsole(root, open);
  const corner = root.getBoundingClientRect();
  const boundsOf = (element: HTMLElement): PixelBounds => {
    const box = element.getBoundingClientRect();
    const [left, top] = [Math.max(0, box.left - corner.left), Math.max(0, box.top - corner.top)];
    // Clip the hotspot to the visible area.
    const [right, bottom] = [Math.min(box.right, corner.right), Math.min(box.bottom, corner.bottom)];
    return { left, top, width: right - corner.left - left, height: bottom - corner.top - top };
  };
  const popovers = [...root.querySelectorAll<HTMLElement>('.c-popover')];
  // On a narrow screen, a submenu opens over its menu, where it would cover options.
  for (const [index, submenu] of popovers.slice(1).entries())
    if (submenu.dataset['placement'] === 'bottom') {
      const { top, height } = boundsOf(popovers[index] ?? submenu);
      submenu.style.translate = `0 ${top + height - boundsOf(submenu).top}px`;
    }
  const spots: Hotspot[] = [];
  for (const { id, at = '' } of options)
    spots.push({ id, ...boundsOf(await waitForControl(() => findControl(root, at), at)) });
  for (const popover of popovers) {
    const picture = popover.cloneNode(true) as HTMLElement;
    const { left, top, width } = boundsOf(popover);
    picture.style.cssText = `position: absolute; left: ${left}px; top: ${top}px; width: ${width}px`;
    // Remove hover and focus highlights from the copy.
    for (const item of picture.querySelectorAll('.c-menu-item'))
      for (const state of ['data-focused', 'data-focus-visible', 'data-hovered']) item.removeAttribute(state);
    menus.append(picture);
  }
  for (const popover of popovers.toReversed())
    popover
      .querySelector('[role=menu]')
      ?.dispatchEvent(new KeyboardEvent('keydown', { key: 'Escape', bubbles: true }));
  await waitForRemoval(root, '.c-popover');
  return spots.toSorted((a, b) => a.top - b.top || a.left - b.left);
}
