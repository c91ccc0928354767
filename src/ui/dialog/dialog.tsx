import {
  type FormEvent,
  type KeyboardEvent,
  type ReactNode,
  use,
  useCallback,
  useEffect,
  useId,
  useLayoutEffect,
  useMemo,
  useRef,
  useState,
} from 'react';
import { createPortal } from 'react-dom';
import { classNames } from '../class-names.ts';
import { isNarrowScreen } from '../use-narrow-screen.ts';
import { TitleBar } from '../window/title-bar.tsx';
import { useRestoreFocus } from '../window/use-last-focus.ts';
import {
  isCoveredByModal,
  type ModalStack,
  useModalStack,
  useOwnerlessModalStack,
} from '../window/use-modal-stack.ts';
import { WindowContext, type WindowContextValue } from '../window/window-context.ts';

export interface DialogProps {
  readonly title: string;
  readonly icon?: ReactNode;
  readonly children: ReactNode;
  /** The button row at the bottom of the dialog. */
  readonly buttons?: ReactNode;
  /** Called on Escape or the title bar's close button. If omitted, the dialog cannot be dismissed. */
  readonly onClose?: (() => void) | undefined;
  /** Called when Enter is pressed in a field. It usually performs the default button's action. */
  readonly onSubmit?: (() => void) | undefined;
  /** Width in rem. The height depends on the content. */
  readonly width?: number;
  readonly className?: string;
  /** The ID of the element that contains the message, for `role="alertdialog"`. */
  readonly describedBy?: string;
  readonly isAlert?: boolean;
}

/**
 * A dialog that is modal to its owner window, as in Windows. The owner becomes inert, but the clock, pager
 * and other servers remain usable. Mount the component to open the dialog.
 */
export function Dialog(props: DialogProps): ReactNode {
  const owner = use(WindowContext);
  const id = useId();
  const page = useOwnerlessModalStack();
  const ownerModals = owner?.modals ?? page;
  useOwnerInert(owner, ownerModals.hold, id);
  const host = owner === null ? document.body : owner.dialogHost;
  if (host === null) return null;
  return createPortal(<DialogFrame {...props} id={id} owner={owner} ownerModals={ownerModals} />, host);
}

interface DialogFrameProps extends DialogProps {
  readonly id: string;
  readonly owner: WindowContextValue | null;
  /** The modal stack of the owner, which is a window, another dialog or the page. */
  readonly ownerModals: ModalStack;
}

function DialogFrame({ owner, ownerModals, id, ...props }: DialogFrameProps): ReactNode {
  const [element, setElement] = useState<HTMLElement | null>(null);
  const [dialogHost, setDialogHost] = useState<HTMLElement | null>(null);
  const modals = useModalStack();
  const isBlocked = modals.ids.length > 0 || isCoveredByModal(ownerModals.ids, id);
  const titleId = useId();
  useInitialFocus(element);
  const move = useDialogPosition(element);
  const focusLast = useRestoreFocus(element);
  const isCompact = owner?.isCompact ?? false;
  const close = props.onClose;
  const context = useMemo<WindowContextValue>(
    () => ({
      element,
      dialogHost,
      modals,
      focusLast,
      isCompact,
      setTitle: noop,
      close: close ?? noop,
    }),
    [element, dialogHost, modals, focusLast, isCompact, close],
  );
  const onKeyDown = (event: KeyboardEvent) => {
    event.stopPropagation();
    if (event.key !== 'Escape' || event.defaultPrevented || close === undefined) return;
    event.preventDefault();
    close();
  };
  const onSubmit = (event: FormEvent) => {
    event.preventDefault();
    event.stopPropagation();
    props.onSubmit?.();
  };
  return (
    <div className={classNames('classic', 'c-dialog-layer', owner === null && 'is-page')}>
      <section
        ref={setElement}
        className={classNames('c-window c-dialog', !isBlocked && 'is-active', props.className)}
        role={props.isAlert ? 'alertdialog' : 'dialog'}
        aria-labelledby={titleId}
        aria-describedby={props.describedBy}
        aria-modal={owner === null}
        tabIndex={-1}
        style={props.width === undefined ? {} : { width: `min(${props.width}rem, 100vw)` }}
        onKeyDown={onKeyDown}
      >
        <WindowContext value={context}>
          <form className="c-window-frame" noValidate inert={isBlocked} onSubmit={onSubmit}>
            <TitleBar
              title={props.title}
              titleId={titleId}
              icon={props.icon}
              isMaximised={false}
              isMovable={!isCompact}
              onMove={move}
              onClose={close}
            />
            <div className="c-dialog-content">{props.children}</div>
            {props.buttons === undefined ? null : <div className="c-dialog-buttons">{props.buttons}</div>}
          </form>
          <div ref={setDialogHost} className="c-dialog-host" />
        </WindowContext>
      </section>
    </div>
  );
}

const noop = () => {};

function useOwnerInert(owner: WindowContextValue | null, hold: ModalStack['hold'], id: string): void {
  const { focusLast, element } = owner ?? {};
  const previous = useRef<HTMLElement | null>(null);
  // Capture the focused element during the first render. By the time effects run, focus has already moved.
  if (previous.current === null && document.activeElement instanceof HTMLElement) {
    previous.current = document.activeElement;
  }
  useEffect(() => {
    // A dialog that opens together with its window must not return the focus to the desktop.
    const back = element?.contains(previous.current) === false ? null : previous.current;
    const release = hold(id);
    return () => {
      release();
      // The owner is inert until its next render.
      requestAnimationFrame(() => {
        if (document.activeElement !== document.body && document.activeElement !== null) return;
        if (back?.isConnected && back.closest('[inert]') === null && back !== document.body) back.focus();
        else focusLast?.();
      });
    };
  }, [hold, focusLast, element, id]);
}

/** A drop-down list is a button. Its native `select` element is hidden and must not receive the focus. */
const FIRST_FIELD =
  ':is(input, textarea, button[aria-haspopup=listbox]):not([type=hidden], [tabindex="-1"], :disabled), [role=listbox]';
const DEFAULT_BUTTON = 'button[data-default]:not(:disabled)';
const FIRST_BUTTON = '.c-dialog-buttons button:not(:disabled)';

function useInitialFocus(element: HTMLElement | null): void {
  useEffect(() => {
    // A window that opens with a dialog has already focused the dialog's frame, which does not count.
    if (element === null || [...element.children].some((one) => one.contains(document.activeElement))) return;
    const target = findInitialFocus(element);
    target.focus({ preventScroll: true });
    // A property sheet selects its first page in a later render.
    const frame = requestAnimationFrame(() => {
      if (document.activeElement === target) findInitialFocus(element).focus({ preventScroll: true });
    });
    return () => cancelAnimationFrame(frame);
  }, [element]);
}

function findInitialFocus(dialog: HTMLElement): HTMLElement {
  const content = dialog.querySelector('.c-dialog-content');
  const first = (selector: string) =>
    [...(content?.querySelectorAll<HTMLElement>(selector) ?? [])].find(
      (one) => one.closest('[inert]') === null,
    );
  return (
    first('[data-autofocus]') ??
    first(FIRST_FIELD) ??
    dialog.querySelector<HTMLElement>(DEFAULT_BUTTON) ??
    dialog.querySelector<HTMLElement>(FIRST_BUTTON) ??
    dialog
  );
}

/**
 * Keeps as much of a dialog as possible on its desktop when either one moves or is resized. Returns a
 * function that moves the dialog. The position is written directly to the DOM, so that two observers firing
 * in the same frame do not both apply the correction.
 */
function useDialogPosition(element: HTMLElement | null): (dx: number, dy: number) => void {
  const at = useRef({ x: 0, y: 0 });
  const move = useCallback(
    (dx: number, dy: number) => {
      if (element === null) return;
      setOffset(element, at.current, { x: at.current.x + dx, y: at.current.y + dy });
      keepInside(element, at.current);
    },
    [element],
  );
  useLayoutEffect(() => {
    const layer = element?.closest('.c-desktop-layer');
    if (element === null || layer === null || layer === undefined) return;
    const keep = () => keepInside(element, at.current);
    keep();
    // The dialog also moves when one of its owner windows is moved or resized.
    const owners = listOwners(element);
    const sizes = new ResizeObserver(keep);
    for (const box of [element, layer, ...owners]) sizes.observe(box);
    const places = new MutationObserver(keep);
    for (const owner of owners) places.observe(owner, { attributeFilter: ['style'] });
    return () => {
      sizes.disconnect();
      places.disconnect();
    };
  }, [element]);
  return move;
}

interface Offset {
  x: number;
  y: number;
}

/** Sets the dialog's offset from the center of its owner. */
function setOffset(element: HTMLElement, at: Offset, to: Offset): void {
  Object.assign(at, to);
  // A CSS transform would displace fixed-position descendants, such as context menu anchors.
  element.style.setProperty('left', `${to.x}px`);
  element.style.setProperty('top', `${to.y}px`);
}

function keepInside(element: HTMLElement, at: Offset): void {
  const layer = element.closest('.c-desktop-layer');
  if (layer === null) return;
  const bounds = layer.getBoundingClientRect();
  element.style.maxHeight = `${bounds.height}px`;
  element.style.setProperty('--desktop-inline-size', `${bounds.width}px`);
  // On narrow screens, dialogs fill the screen and have no offset.
  if (isNarrowScreen()) {
    setOffset(element, at, { x: 0, y: 0 });
    return;
  }
  const box = element.getBoundingClientRect();
  const x = shiftInto(box.left, box.right, bounds.left, bounds.right);
  const y = shiftInto(box.top, box.bottom, bounds.top, bounds.bottom);
  if (x !== 0 || y !== 0) setOffset(element, at, { x: at.x + x, y: at.y + y });
}

/** Lists the windows and dialogs that contain a dialog. */
function listOwners(element: HTMLElement): readonly Element[] {
  const owner = element.parentElement?.closest<HTMLElement>('.c-window');
  return owner === null || owner === undefined ? [] : [owner, ...listOwners(owner)];
}

/** Returns the shift that brings a range within bounds. A range that is too long is aligned to `min`. */
function shiftInto(from: number, to: number, min: number, max: number): number {
  return from < min || to - from > max - min ? min - from : Math.min(0, max - to);
}
