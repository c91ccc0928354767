import { memo, type ReactNode, type RefObject, useCallback, useEffect, useRef } from 'react';
import { ListBox as AriaListBox, ListBoxItem, type Selection } from 'react-aria-components';

export interface TextLine {
  readonly id: string;
  readonly text: string;
  /** Highlights the line by severity. */
  readonly tone?: 'warning' | 'error' | undefined;
}

export interface LogLineListProps {
  readonly label: string;
  /** The language of the lines, if it differs from the page language. */
  readonly language?: string;
  readonly lines: readonly TextLine[];
  readonly selectedId: string | null;
  readonly onSelect: (id: string | null) => void;
  /** Whether long lines wrap. If false, the list scrolls horizontally. */
  readonly wraps: boolean;
  /** Shown when there are no lines. */
  readonly emptyText: string;
}

/**
 * Tolerance for detecting that the list is scrolled to the end. Browsers round scroll positions differently.
 */
const END_TOLERANCE_PX = 8;

/**
 * An append-only list of selectable monospace lines. It follows the newest line unless the user has scrolled
 * up or selected a line. It is memoized because long logs are expensive to render.
 */
export const LogLineList = memo(function LogLineList(props: LogLineListProps): ReactNode {
  const { lines, selectedId, wraps } = props;
  const box = useRef<HTMLDivElement>(null);
  const onScroll = useAutoScroll(box, selectedId === null);
  useEffect(() => {
    if (selectedId === null) return;
    const scrollOptions = { block: 'nearest', inline: wraps ? 'nearest' : 'start' } as const;
    box.current?.querySelector(`[data-key="${selectedId}"]`)?.scrollIntoView(scrollOptions);
  }, [selectedId, wraps]);
  const change = (selection: Selection) => {
    const [first] = selection === 'all' ? [] : selection;
    props.onSelect(first === undefined ? null : String(first));
  };
  return (
    <AriaListBox
      ref={box}
      className="c-lines c-sunken"
      aria-label={props.label}
      data-wraps={wraps || undefined}
      selectionMode="single"
      selectionBehavior="replace"
      selectedKeys={selectedId === null ? [] : [selectedId]}
      onSelectionChange={change}
      onScroll={onScroll}
      renderEmptyState={() => <span className="c-empty">{props.emptyText}</span>}
    >
      {lines.map(({ id, text, tone }) => (
        <ListBoxItem
          key={id}
          id={id}
          textValue={text}
          className="c-line"
          data-tone={tone}
          lang={props.language}
        >
          {text}
        </ListBoxItem>
      ))}
    </AriaListBox>
  );
});

/**
 * Keeps a list scrolled to the end when lines are added or rewrapped, or the window is resized. Rows render
 * later than the list, so DOM observers detect the changes. Returns a scroll handler, which treats a scroll
 * as user-initiated only if the list's size has not changed.
 */
function useAutoScroll(box: RefObject<HTMLElement | null>, mayFollow: boolean): () => void {
  const state = useRef({ isAtEnd: true, size: '' });
  const follow = useCallback(() => {
    const { current } = box;
    if (current === null) return;
    if (mayFollow && state.current.isAtEnd) current.scrollTop = current.scrollHeight;
    state.current.size = sizeOf(current);
  }, [box, mayFollow]);
  useEffect(() => {
    const { current } = box;
    if (current === null) return;
    follow();
    const changes = new MutationObserver(follow);
    changes.observe(current, { childList: true, subtree: true, attributeFilter: ['data-wraps'] });
    const sizes = new ResizeObserver(follow);
    sizes.observe(current);
    return () => {
      changes.disconnect();
      sizes.disconnect();
    };
  }, [box, follow]);
  return () => {
    const { current } = box;
    if (current === null) return;
    if (sizeOf(current) !== state.current.size) follow();
    state.current.isAtEnd = isAtEnd(current);
  };
}

function sizeOf({ scrollHeight, clientHeight, clientWidth }: HTMLElement): string {
  return [scrollHeight, clientHeight, clientWidth].join();
}

function isAtEnd({ scrollTop, scrollHeight, clientHeight }: HTMLElement): boolean {
  return scrollTop + clientHeight >= scrollHeight - END_TOLERANCE_PX;
}
