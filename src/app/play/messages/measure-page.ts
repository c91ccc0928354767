import { elementBounds, isElementInteractive, type PageRect } from './page-geometry.ts';
import type { PageAreas } from './place-message.ts';

/** The things that a message is about, in addition to the devices that its text names. */
export interface MessageSubject {
  /** Selects the elements that the message appears beside. */
  readonly target?: string;
  /** Selects other elements that the trainee needs to see. */
  readonly related?: string | undefined;
  /** The control to use. The message stays outside its window or panel if there is space. */
  readonly control?: Element | null;
}

/** The coach's highlights stay on the page while another message is shown. */
const TARGETS = '.coach-mark, .c-popover, [role=menu]';
const CONTAINERS = 'dialog, .c-dialog, .c-window, .c-popover, .wiring-panel, .room-tools, .top';
const IN_USE = '[data-landmark=cart], dialog:modal, :is(a, button, input, select):focus:not(.message *)';
const CONTROLS = `.top, .goal, .banners, .wrap-up, .inspector, .stage-bar, .sound-captions, .c-taskbar, .c-dialog,
  .c-menubar, .c-toolbar, .c-tree [role=row], .cluster-diagram > *, .room-tools > *, .challenge-top,
  .challenge-tabs, .sandbox-list, [data-landmark=plate], [data-landmark=server]`;
const DISPLAYS = `[data-landmark=device], [data-landmark=office], .cluster-hotspots, .cluster-hotspots > *,
  .phase-strip, .c-window, .wiring-panel, .side > :not(.side-rest), .side-rest > *, .challenge-results`;

/** Returns the bounds of the visible elements that match. */
export function measureAll(selector: string | undefined): readonly PageRect[] {
  if (selector === undefined) return [];
  return [...document.querySelectorAll(selector)].filter(isElementInteractive).map(elementBounds);
}

/** Measures the areas that a message with this subject and text should leave uncovered. */
export function measurePage({ target, related, control }: MessageSubject, text: string): PageAreas {
  const measureNamed = (landmark: 'plate' | 'device') =>
    [...document.querySelectorAll<HTMLElement>(`[data-landmark=${landmark}]`)]
      .filter((element) => text.includes(element.dataset['name'] ?? '') && isElementInteractive(element))
      .map(elementBounds);
  const container = control?.closest(CONTAINERS);
  return {
    target: [...measureAll(target), ...measureAll(TARGETS)],
    related: [...measureAll(related), ...measureNamed('plate')],
    pager: measureAll('.side-pager'),
    tabs: measureAll('.tabs'),
    container: [...(container ? [elementBounds(container)] : []), ...measureAll(IN_USE)],
    device: measureNamed('device'),
    control: measureAll(CONTROLS),
    display: measureAll(DISPLAYS),
  };
}
