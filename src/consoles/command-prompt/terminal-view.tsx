import {
  type ClipboardEvent,
  type KeyboardEvent,
  memo,
  type ReactNode,
  type RefObject,
  useEffect,
  useId,
  useLayoutEffect,
  useRef,
  useState,
  useSyncExternalStore,
} from 'react';
import { useTranslation } from 'react-i18next';
import { type PromptOutputItem, renderOutput } from '#prompt';
import { VisuallyHidden } from '#ui';
import type { ConsoleProps } from '../shared/console-props.ts';
import { installedConsoles } from '../shared/installed-consoles.ts';
import { JobProgressBar } from './job-progress.tsx';
import {
  createLineState,
  cycleCompletion,
  emptyLineEditorState,
  type LineEditorState,
  navigateHistory,
} from './line-editor.ts';
import { PinOutputButton } from './pin-output.tsx';
import { promptTranslator } from './prompt-reader.ts';
import { getPrompt, type ScrollbackEntry } from './terminal.ts';
import { currentShellState, type TerminalController } from './terminal-controller.ts';
import './command-prompt.css';

/** Opens each console that a command starts, if it is installed. */
function useStartedConsoles(
  startedConsoles: readonly string[],
  { session, node, openConsole }: Omit<ConsoleProps, 'world'>,
): void {
  const opened = useRef(startedConsoles.length); // Effects run again when a hidden desktop reappears.
  useEffect(() => {
    const started = startedConsoles.slice(opened.current);
    opened.current = startedConsoles.length;
    const installed = installedConsoles(session.level.tools, session.frame().world, node);
    for (const id of installed.filter((tool) => started.includes(tool))) openConsole(id);
  }, [startedConsoles, session, node, openConsole]);
}

interface TerminalViewProps extends ConsoleProps {
  readonly control: TerminalController;
  readonly banner: string;
  readonly onExit: () => void;
}

/** A shell's scrollback and input line. */
export function TerminalView({
  session,
  node,
  openConsole,
  control,
  banner,
  onExit,
}: TerminalViewProps): ReactNode {
  const { t } = useTranslation('consoles-prompt');
  const { terminal, waiting, isOver } = useSyncExternalStore(control.subscribe, control.get);
  const [line, setLine] = useState<LineEditorState>(emptyLineEditorState);
  const screen = useRef<HTMLDivElement>(null);
  const input = useRef<HTMLInputElement>(null);
  const ids = useId();
  useEffect(() => {
    if (isOver) onExit();
  }, [isOver, onExit]);
  useStartedConsoles(terminal.startedConsoles, { session, node, openConsole });
  useInitialFocus(input);
  useScrolledToEnd(screen, terminal.nextId);
  const keys = useLineKeys({ control, line, setLine, session });
  const isWaiting = waiting !== null;
  const { progress, cancel } = waiting?.run.waitFor ?? {};
  return (
    <div
      ref={screen}
      className="prompt"
      // Do not move the focus while text is selected, so that the user can copy it.
      onPointerUp={() => document.getSelection()?.isCollapsed !== false && input.current?.focus()}
    >
      <div className="prompt-log" role="log" aria-label={t('window.log')}>
        {terminal.entries.map((entry) => (
          <MemoizedEntry key={entry.id} entry={entry} banner={banner} />
        ))}
      </div>
      {progress !== undefined && <JobProgressBar session={session} measure={progress} />}
      <div className="prompt-line">
        <label htmlFor={`${ids}line`}>
          <VisuallyHidden>{t('window.input', { node })} </VisuallyHidden>
          {isWaiting ? '' : getPrompt(terminal)}
        </label>
        <input
          ref={input}
          data-first-focus
          id={`${ids}line`}
          type="text"
          value={line.text}
          readOnly={isWaiting}
          aria-describedby={`${ids}help`}
          autoComplete="off"
          autoCapitalize="off"
          spellCheck={false}
          onChange={(event) => setLine(createLineState(event.target.value))}
          onKeyDown={keys.onKeyDown}
          onPaste={keys.onPaste}
        />
      </div>
      <p className="prompt-wait" role="status">
        {isWaiting ? t(cancel === undefined ? 'window.waiting' : 'window.running') : ''}
      </p>
      {!isWaiting && <PinOutputButton session={session} node={node} terminal={terminal} />}
      <VisuallyHidden>
        <span id={`${ids}help`}>{t('window.help')}</span>
      </VisuallyHidden>
    </div>
  );
}

/** Scrolls to the input line after each new entry, and when the window is resized. */
function useScrolledToEnd(screen: RefObject<HTMLElement | null>, entryCount: number): void {
  useLayoutEffect(() => {
    const element = screen.current;
    if (entryCount === 0 || element === null) return;
    const scroll = () => element.scrollTo({ top: element.scrollHeight });
    const observer = new ResizeObserver(scroll);
    scroll();
    observer.observe(element);
    return () => observer.disconnect();
  }, [screen, entryCount]);
}

/** Renders a scrollback entry. Output is translated at render time so that it follows language changes. */
function EntryView({ entry, banner }: { entry: ScrollbackEntry; banner: string }): ReactNode {
  useTranslation('consoles-prompt');
  if (entry.kind === 'greeting') return <div className="prompt-entry">{banner}</div>;
  if (entry.kind === 'typed')
    return <div className="prompt-entry is-typed">{`${entry.prompt}${entry.line}`}</div>;
  return (
    <div className="prompt-entry">
      {toTextBlocks(entry.output).map(({ id, text, isTable, tone }) => (
        <div key={id} data-tone={tone} className={isTable ? 'prompt-piece prompt-table' : 'prompt-piece'}>
          {`${text}\n`}
        </div>
      ))}
    </div>
  );
}

/** A listing can have thousands of lines, and the window renders on every frame. */
const MemoizedEntry = memo(EntryView);

/** Renders output lines to text blocks. They are never reordered, so the index is a stable key. */
function toTextBlocks(output: readonly PromptOutputItem[]) {
  return output.map((line, id) => ({
    id,
    text: renderOutput([line], promptTranslator).join('\n'),
    isTable: line.kind === 'table' || 'isColumnar' in line,
    tone: 'tone' in line ? line.tone : undefined,
  }));
}

/** Focuses the input when the window opens, unless an element outside the window has the focus. */
function useInitialFocus(input: RefObject<HTMLInputElement | null>): void {
  useEffect(() => {
    const element = input.current;
    const ownWindow = element?.closest('[role="dialog"], [data-window]') ?? null;
    const { activeElement } = document;
    if (activeElement === document.body || ownWindow?.contains(activeElement) === true) element?.focus();
  }, [input]);
}

interface LineKeys {
  readonly control: TerminalController;
  readonly line: LineEditorState;
  readonly setLine: (line: LineEditorState) => void;
  readonly session: ConsoleProps['session'];
}

/** Returns the input line's key and paste handlers. Shift+Tab passes through to avoid a keyboard trap. */
function useLineKeys({ control, line, setLine, session }: LineKeys) {
  const turn = control.get();
  const isWaiting = turn.waiting !== null;
  const { history, place, shell } = turn.terminal;
  const actions = new Map<string, (input: HTMLElement) => void>([
    [
      'Enter',
      (input) => {
        setLine(emptyLineEditorState);
        control.enter([line.text], countColumns(input));
      },
    ],
    ['ArrowUp', () => setLine(navigateHistory(line, history, 'up'))],
    ['ArrowDown', () => setLine(navigateHistory(line, history, 'down'))],
    [
      'Tab',
      () => setLine(cycleCompletion(line, session.frame().world, currentShellState(session, place), shell)),
    ],
    ['Escape', () => setLine(emptyLineEditorState)],
  ]);
  const onKeyDown = (event: KeyboardEvent<HTMLInputElement>) => {
    const { key } = event;
    if (event.ctrlKey && key.toLowerCase() === 'c') {
      if (hasSelection(event.currentTarget)) return;
      setLine(emptyLineEditorState);
      control.interrupt(line.text);
    } else {
      const passesThrough = (key === 'Tab' || key === 'Escape') && line.text === '';
      const action = actions.get(key);
      const modified = event.ctrlKey || event.altKey || event.metaKey || (event.shiftKey && key === 'Tab');
      if (action === undefined || isWaiting || modified || passesThrough) return;
      action(event.currentTarget);
    }
    event.preventDefault();
    event.stopPropagation();
  };
  const onPaste = (event: ClipboardEvent<HTMLInputElement>) => {
    const text = event.clipboardData.getData('text');
    if (!text.includes('\n') || isWaiting) return;
    event.preventDefault();
    const [first = '', ...more] = text.split(/\r?\n/);
    const { selectionStart, selectionEnd, value } = event.currentTarget;
    const firstLine = `${value.slice(0, selectionStart ?? 0)}${first}${value.slice(selectionEnd ?? 0)}`;
    setLine(createLineState(more.pop() ?? ''));
    if (shell.readsScripts && (place.interactive?.isContinuation ?? place.interactive === undefined))
      control.hold([firstLine, ...more]);
    else control.enter([firstLine, ...more]);
  };
  return { onKeyDown, onPaste };
}

/** The width of a character in the terminal's font, relative to the font size. */
const CHARACTER_WIDTH = 0.6;

function countColumns(input: HTMLElement): number | undefined {
  const width = input.parentElement?.clientWidth;
  return width
    ? Math.floor(width / (CHARACTER_WIDTH * Number.parseFloat(getComputedStyle(input).fontSize)))
    : undefined;
}

function hasSelection(input: HTMLInputElement): boolean {
  const hasPageSelection =
    document.getSelection()?.isCollapsed === false && document.getSelection()?.toString() !== '';
  return input.selectionStart !== input.selectionEnd || hasPageSelection;
}
