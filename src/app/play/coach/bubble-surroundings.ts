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
const OBSTACLES =
  '.top, .wrap-up, .tabs, .keeping > *, .inspector, .cluster-diagram, .c-taskbar, .stage-bar, .play[data-view=room] .room-tools';
const WATCHED_AREAS = '.cluster-display, .phase-strip, .side';
const WORK_AREAS = '.room-canvas, .kvm-panel, .wiring-panel, .c-dialog, .side';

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
    displays: measureAll(guidance.isWatching === true ? WATCHED_AREAS : WORK_AREAS),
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

/** Returns the cluster view's lower corners, which are usually empty, and the rack room's if no control is highlighted. */
function preferredPositions({ element, boxes }: Guidance, bubble: Size): readonly PageRect[] {
  const corners = (selector: string) => measureAll(selector).flatMap((area) => cornerPositions(area, bubble));
  const hasControl = element !== null && boxes.length > 0;
  return [...corners('.cluster-display').slice(0, 2), ...(hasControl ? [] : corners('.room-canvas'))].filter(
    ({ left, top }) =>
      left >= 0 && top >= 0 && left + bubble.width <= innerWidth && top + bubble.height <= innerHeight,
  );
}
