import { elementBounds, type Guidance, isElementInteractive } from './guidance.ts';
import {
  type BubbleSurroundings,
  boundingBox,
  cornerPositions,
  type PageRect,
  type Size,
} from './place-bubble.ts';

const CONTAINERS = 'dialog, .c-dialog, .c-window, .c-popover, .wiring-panel, .cluster-view, .top';
const MENUS = '.c-popover, [role=menu]';
const OBSTACLES = '.top, .tabs, .keeping > *, .inspector, .play[data-view=room] .room-tools';
/** The trainee watches or works in these areas while the coach has no target. */
const DISPLAYS = '.cluster-display, .phase-strip, .c-window, .c-dialog, .c-taskbar, .kvm-switch';

/** Measures the parts of the page that the bubble must avoid. */
export function measureSurroundings(guidance: Guidance, bubble: Size): BubbleSurroundings {
  const target = guidance.boxes.length === 0 ? undefined : boundingBox(guidance.boxes);
  const container = guidance.element?.closest(CONTAINERS);
  return {
    target,
    container: container ? elementBounds(container) : undefined,
    menus: measureAll(MENUS),
    pager: measureAll('.side-pager')[0],
    obstacles: [...measureAll(OBSTACLES), ...measureRoomBar()],
    displays: target ? [] : measureAll(DISPLAYS),
    preferred: preferredPositions(guidance, bubble),
  };
}

function measureAll(selector: string): readonly PageRect[] {
  return [...document.querySelectorAll(selector)].filter(isElementInteractive).map(elementBounds);
}

/** Measures the bar at the top of the rack room, which ends where the notices begin. */
function measureRoomBar(): readonly PageRect[] {
  const [room] = measureAll('.play-room');
  const [notices] = measureAll('.keeping');
  return room && notices ? [{ ...room, height: notices.top - room.top }] : [];
}

/**
 * Returns bubble positions in the rack room's corners, or only the top ones while a panel covers the room.
 * Returns none if a control is highlighted.
 */
function preferredPositions({ element, boxes }: Guidance, bubble: Size): readonly PageRect[] {
  const [canvas] = measureAll('.room-canvas');
  if (canvas === undefined || (element !== null && boxes.length > 0)) return [];
  const top = Math.max(canvas.top, ...measureRoomBar().map((bar) => bar.top + bar.height));
  const corners = cornerPositions({ ...canvas, top, height: canvas.top + canvas.height - top }, bubble);
  const isCovered = document.querySelector('.play:is([data-view=kvm], [data-view=wiring])') !== null;
  return isCovered ? corners.slice(2) : corners;
}
