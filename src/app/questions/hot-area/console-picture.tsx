import { Suspense, useEffect, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { ItemScreen, PracticeItem } from '#exam';
import type { Session } from '#session';
import { lazyView } from '#ui';
import { loadConsoles } from '../../play/load-consoles.ts';
import { usePromise } from '../../shell/use-promise.ts';
import { sessionOfScreen } from './draw-screen.ts';
import { come, findControl, gone, openScreen, type Place } from './hands.ts';

const ServerDesktop = lazyView(async () => (await loadConsoles()).ServerDesktop);

/** The bounds of the control that represents an answer option. */
export interface Spot extends Place {
  readonly id: string;
}

interface PictureProps {
  readonly item: PracticeItem;
  readonly screen: ItemScreen;
  readonly onDrawn: (spots: readonly Spot[]) => void;
}

/**
 * Renders a noninteractive console in a question's state. The trainee clicks the hotspots that overlay it.
 */
export function ConsolePicture({ item, screen, onDrawn }: PictureProps) {
  const { t } = useTranslation('practice');
  const [isDrawn, setDrawn] = useState(false);
  const session = usePromise(() => sessionOfScreen(screen), item.id);
  const root = useRef<HTMLDivElement>(null);
  const menus = useRef<HTMLDivElement>(null);
  const [problem, setProblem] = useState<Error | null>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: callers change the key to redraw
  useEffect(() => {
    if (session === null) return;
    let isWanted = true;
    draw(async () => {
      if (!isWanted || root.current === null || menus.current === null) return;
      const spots = await drawn(root.current, menus.current, item, screen);
      if (!isWanted) return;
      onDrawn(spots);
      setDrawn(true);
    }).catch((error: unknown) => isWanted && setProblem(error as Error));
    return () => {
      isWanted = false;
      onDrawn([]);
    };
  }, [session]);
  if (problem !== null) throw problem;
  return (
    <>
      <div ref={root} className="hot-picture" aria-hidden="true" inert data-drawn={isDrawn}>
        {session !== null && (
          <Suspense>
            <ServerDesktop session={session} node={screen.node} tools={toolsOf(session)} />
          </Suspense>
        )}
      </div>
      <div ref={menus} className="hot-menus" aria-hidden="true" inert />
      {!isDrawn && <p role="status">{t('screen.loading')}</p>}
    </>
  );
}

const toolsOf = ({ level }: Session) => level.tools;

let turn: Promise<unknown> = Promise.resolve();

/**
 * Renders one console at a time, because menus open outside their console's element and could be mixed up.
 */
function draw(make: () => Promise<void>): Promise<void> {
  const made = turn.then(make);
  turn = made.catch(() => {});
  return made;
}

/**
 * Opens the required dialogs and menus, and measures each option's control. Menus are replaced with static
 * copies, because real ones would close on the next click.
 */
async function drawn(
  root: HTMLElement,
  menus: HTMLElement,
  { options }: PracticeItem,
  { open }: ItemScreen,
): Promise<readonly Spot[]> {
  const focused = document.activeElement;
  await openScreen(root, open);
  const corner = root.getBoundingClientRect();
  const placeOf = (element: HTMLElement): Place => {
    const box = element.getBoundingClientRect();
    const [left, top] = [Math.max(0, box.left - corner.left), Math.max(0, box.top - corner.top)];
    // Clip the hotspot to the visible area.
    const [right, bottom] = [Math.min(box.right, corner.right), Math.min(box.bottom, corner.bottom)];
    return { left, top, width: right - corner.left - left, height: bottom - corner.top - top };
  };
  const spots: Spot[] = [];
  for (const { id, at = '' } of options)
    spots.push({ id, ...placeOf(await come(() => findControl(root, at), at)) });
  const popovers = [...document.querySelectorAll<HTMLElement>('.c-popover')];
  for (const popover of popovers) {
    const picture = popover.cloneNode(true) as HTMLElement;
    const { left, top, width } = placeOf(popover);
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
  // Closing a menu moves focus, so wait for it to close before restoring focus.
  await gone('.c-popover', menus);
  if (focused instanceof HTMLElement) focused.focus({ preventScroll: true });
  return spots.toSorted((a, b) => a.top - b.top || a.left - b.left);
}
