import {
  type ComponentProps,
  type MouseEvent,
  useEffect,
  useEffectEvent,
  useId,
  useLayoutEffect,
  useState,
  useSyncExternalStore,
} from 'react';
import { createPortal } from 'react-dom';
import { useStore } from '../../platform/store/external-store.ts';
import type { MessageSubject } from './measure-page.ts';
import {
  dismissMessagesAbove,
  enqueueMessage,
  type MessageKind,
  messageQueueStore,
} from './message-queue.ts';
import { MEASURE_MS, usePlacement } from './use-placement.ts';
import './messages.css';

interface MessageProps extends Pick<ComponentProps<'section'>, 'className' | 'children' | 'onKeyDown'> {
  readonly kind: MessageKind;
  readonly label: string;
  readonly subject?: MessageSubject;
  /** Called when the trainee moves on to a waiting message, or when `durationMs` has passed. */
  readonly onDismiss?: () => void;
  /** Time spent waiting does not count. */
  readonly durationMs?: number;
}

/**
 * A message that floats over the game. Only the one with the highest priority is shown. The others stay
 * accessible, so a screen reader still announces their changes, and one that receives the focus is shown.
 */
export function Message({ kind, label, subject = {}, onDismiss, durationMs, ...section }: MessageProps) {
  const id = useId();
  const host = useMessageHost();
  const [element, setElement] = useState<HTMLElement | null>(null);
  const isShown = useStore(messageQueueStore)[0]?.id === id;
  const dismiss = useEffectEvent(() => onDismiss?.());
  useLayoutEffect(() => enqueueMessage({ id, kind, dismiss: () => dismiss() }), [id, kind]);
  useEffect(() => {
    if (!isShown || durationMs === undefined) return;
    const timer = setTimeout(() => dismiss(), durationMs);
    return () => clearTimeout(timer);
  }, [isShown, durationMs]);
  usePlacement(isShown ? element : null, subject);
  if (host === null) return null;
  return createPortal(
    <section
      {...section}
      ref={setElement}
      className={`message ${section.className}`}
      aria-label={label}
      data-kind={kind}
      data-shown={isShown}
      // This stops open menus and lists from treating a click on the message as an outside click.
      data-react-aria-top-layer="true"
      onMouseDownCapture={preserveFocus}
      onFocus={() => dismissMessagesAbove(kind)}
    />,
    host,
  );
}

/** Returns the element to render overlays in. Everything behind a modal dialog is inert, so it can be the dialog. */
export const useMessageHost = (): Element | null => useSyncExternalStore(poll, findHost);

/** A problem report is not part of the game, so the game's messages stay behind it. */
const findHost = () =>
  document.querySelector('dialog:modal:not(:has(.problem-report))') ??
  document.querySelector('.message-layer');

function poll(listener: () => void): () => void {
  const timer = setInterval(listener, MEASURE_MS);
  return () => clearInterval(timer);
}

/** Keeps a click on a message from moving the focus out of a field or menu, except on a term or a command. */
function preserveFocus(event: MouseEvent): void {
  if (event.target instanceof Element && event.target.closest('.glossary-term, code') === null)
    event.preventDefault();
}
